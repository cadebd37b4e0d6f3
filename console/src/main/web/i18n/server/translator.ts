/**
 * English templates and their translations. A template has `{}` for each argument. A translation refers to the first
 * argument as `{1}` if it is a name or a number, `{1*}` if it is another message, and `{1!}` if a user wrote it.
 * Only other messages are translated.
 */
export type Catalog = Record<string, string>;

interface Template {
  /** The text before, between and after the arguments. */
  literals: string[];
  translation: string;
}

interface Reading {
  text: string;
  /** The number of characters that templates account for. */
  score: number;
}

const LENGTH_MAX = 4000;
const STEPS_MAX = 10_000;
const DEPTH_MAX = 24;
const CACHE_MAX = 2000;
/** A shorter template, such as `{} in {}`, would also match sentences that are not its own. */
const DISTINCT_LENGTH = 13;
const ARGUMENT = /\{(\d+)([*!]?)\}/g;

/** A template that starts with punctuation follows another message. One that ends with a space precedes another. */
function compile([english, translation]: [string, string]): Template {
  if (/^([;,:.] | )/.test(english))
    return compile([`{}${english}`, `{1*}${translation.replace(ARGUMENT, (_, n, kind) => `{${+n + 1}${kind}}`)}`]);
  const literals = english.split("{}");
  return english.endsWith(" ")
    ? { literals: [...literals, ""], translation: `${translation}{${literals.length}*}` }
    : { literals, translation };
}

/** Finds the templates that account for the most of one message, with a limited amount of work. */
class MessageReader {
  private readonly readings = new Map<string, Reading>();
  private steps = 0;

  constructor(private readonly templates: Template[]) {}

  read(text: string, depth = 0): Reading {
    let best = this.readings.get(text);
    if (best) return best;
    best = { text, score: 0 };
    if (depth > DEPTH_MAX) return best;
    for (const template of this.templates) {
      const [first = "", ...rest] = template.literals;
      if (!text.startsWith(first) || !text.endsWith(template.literals.at(-1)!)) continue;
      for (const values of this.split(text.slice(first.length), rest)) {
        const reading = this.fill(template, values, depth);
        if (reading.score > best.score) best = reading;
      }
    }
    this.readings.set(text, best);
    return best;
  }

  /** Yields each way to read the text as arguments that are followed by these literals. */
  private *split(text: string, [literal, ...rest]: string[]): Generator<string[]> {
    if (literal === undefined) {
      if (text === "") yield [];
    } else if (rest.length === 0) {
      if (text.endsWith(literal) && this.steps++ < STEPS_MAX) yield [text.slice(0, text.length - literal.length)];
    } else {
      for (let at = text.indexOf(literal); at >= 0 && this.steps++ < STEPS_MAX; at = text.indexOf(literal, at + 1))
        for (const others of this.split(text.slice(at + literal.length), rest)) yield [text.slice(0, at), ...others];
    }
  }

  private fill({ literals, translation }: Template, values: string[], depth: number): Reading {
    const fixed = literals.join("");
    const hasWords = /[a-z]/i.test(fixed);
    // Punctuation alone only joins messages that are known.
    let score = hasWords ? fixed.length : -0.1;
    const text = translation.replace(ARGUMENT, (reference, position: string, kind: string) => {
      const index = +position - 1;
      const value = values[index] ?? "";
      const reading =
        kind === "*" ? this.read(value, depth + 1) : { text: value, score: kind === "!" ? value.length : 0 };
      const isProse = reading.score === 0 && /[a-z,] +[a-z]+( |\.?$)/.test(value) && !literals[index]!.endsWith(": ");
      score += isProse && hasWords && fixed.length < DISTINCT_LENGTH ? -Infinity : reading.score;
      // Of equal readings, prefer one in which no name or enclosed argument contains the clauses after it.
      if (kind === "" || (literals[index + 1] === "" && !translation.endsWith(reference))) score -= value.length / 1e6;
      if (kind === "" && /[:;] /.test(value)) score -= 1;
      return reading.text;
    });
    return { text, score: fixed === "." && score > 0 ? score + 0.2 : score };
  }
}

/** Returns a function that translates a message. It leaves an unknown message, or an unknown part of one, in English. */
export function createTranslator(catalog: Catalog): (message: string) => string {
  const templates = Object.entries(catalog)
    .sort(([a], [b]) => b.length - a.length)
    .map(compile);
  const cache = new Map<string, string>();
  return (message) => {
    if (message.length > LENGTH_MAX) return message;
    if (!cache.has(message)) {
      if (cache.size >= CACHE_MAX) cache.clear();
      const candidates = templates.filter(({ literals }) => literals.every((literal) => message.includes(literal)));
      cache.set(message, new MessageReader(candidates).read(message).text);
    }
    return cache.get(message)!;
  };
}
