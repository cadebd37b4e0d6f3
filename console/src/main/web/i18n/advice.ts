// The server's messages advise commands and options of the CLI. The console names its own controls in their place.
import { t } from "./words";

const control = (label: string) => `“${label}”`;
const inPlace = (label: string, place: string) => t.controlIn(control(label), place);

/** `_` stands for an argument. The first match wins. */
const COMMANDS: [pattern: string, advise: (...args: string[]) => string][] = [
  ["(?:attune [^。,;]*? |the same command with |在命令行中请加上 )--submit", () => control(t.requestApproval)],
  ["attune repeat _ --\\w+ _ --intended", () => t.repeatAsIntended],
  ["attune repeat _ --\\w+ _", () => control(t.repeatWrite)],
  ["attune rollback _ --write _", () => inPlace(t.undoOnlyThis, control(t.timeline))],
  ["attune history _(?: --write _)?", () => control(t.timeline)],
  ["attune rollout abort _ (\\d+)", (_, number) => inPlace(t.abort, t.rollout(+number))],
  ["attune rollout (?:show|watch) _ (\\d+)", (_, number) => t.pageOf(t.rollout(+number))],
  ["attune canary drop(?: _/_(?: _)?)?(?: --intended)?", () => inPlace(t.deleteRule, control(t.canaryRules))],
  ["attune canary set (?:or|或) attune canary drop", () => control(t.canaryRules)],
  ["attune canary set(?: _/_)?", () => control(t.canaryRules)],
  ["attune change close _(?: (?![a-z]+\\b)_)?", () => inPlace(t.closeRequest, control(t.changes))],
  ["attune change release _(?: (?![a-z]+\\b)_)?", () => inPlace(t.releaseAction, control(t.changes))],
  ["attune change reopen _ _", () => inPlace(t.withdraw, control(t.changes))],
  ["attune change schedule _ _ --at _", () => inPlace(t.confirmSchedule, control(t.changes))],
  ["attune change schedule _ _", () => inPlace(t.cancelSchedule, control(t.changes))],
  ["attune flag off _ _", () => control(t.featureFlags)],
  ["attune tune resume _(?: _(?=[.。]?$))?", () => inPlace(t.resume, control(t.tuning))],
  ["attune tune unpin _ _", () => inPlace(t.unpin, control(t.tuning))],
  ["attune notify allow _", () => inPlace(t.permitDestination, control(t.notifications))],
  ["attune notify test _(?: _$)?", () => inPlace(t.sendTest, control(t.notifications))],
  ["attune instances _(?: _$)?", () => control(t.instances)],
  ["attune token keep _", () => inPlace(t.keepToken, control(t.access))],
  ["attune user reset-password _", () => inPlace(t.resetPassword, control(t.access))],
  ["attune token revoke _", () => inPlace(t.revoke, control(t.access))],
  ["attune (?:user|group) list", () => control(t.access)],
  ["attune cluster members", () => control(t.servers)],
  ["attune file settings --environment-key _", () => inPlace(t.environmentKeys, control(t.settings))],
  ["(?:pass |attune put )?--plaintext(?!, or write)", () => t.plaintextComment],
  ["--emergency(?: with set or put)?", () => control(t.emergencyRelease)],
  ["--intended", () => control(t.intendedEffect)],
  ["--strategy immediate", () => inPlace(t.strategies.immediate, control(t.advanced))],
  ["--all-overlays", () => control(t.includeOverlays("…"))],
  ["--restart", () => control(t.restartInstances)],
];

const ARGUMENT = "[\\w./:@~-]*[\\w/]";
const VERB = "([Rr]un:? |(?:运行|执行)[：:]? ?|命令：)?";
/** What replaces that verb, by its first character. */
const LEADS: Record<string, string> = { R: "Use ", r: "use ", 运: "使用", 执: "使用", 命: "方式：" };
const RULES = COMMANDS.map(([pattern, advise]) => ({
  pattern: new RegExp(`^${VERB}(?:${pattern.replaceAll("_", ARGUMENT)})(?![\\w-])`),
  advise,
}));

/** Where advice can start, and the rest of its clause. */
const START =
  /(?:\b[Rr]un:? |(?:运行|执行)[：:]? ?|命令：)?(?:\battune |the same command |在命令行中请加上 |\bpass (?=--)|(?<![\w=-])--)/;
const CLAUSE = /^.[^,;)，。；）]*?(?=(?<! )\. |[,;)，。；）]|$)/s;

/** Replaces the commands and options for which the console has a control. Other commands stay whole. */
export function adviseControls(message: string): string {
  let done = "";
  let rest = message;
  for (let start; (start = START.exec(rest));) {
    done += rest.slice(0, start.index);
    rest = rest.slice(start.index);
    const rule = RULES.find(({ pattern }) => pattern.test(rest));
    if (rule) {
      const [whole, verb = "", ...args] = rule.pattern.exec(rest)!;
      done += (LEADS[verb.charAt(0)] ?? "") + rule.advise(whole, ...args);
      rest = rest.slice(whole.length);
    } else {
      const kept = start[0].endsWith("attune ") ? (CLAUSE.exec(rest)?.[0] ?? rest) : start[0];
      done += kept;
      rest = rest.slice(kept.length);
    }
  }
  return done + rest;
}
