import { t } from "../i18n/words";
import type { Flag } from "./model";

const TONES = ["done", "active", "tuned"];

/** Returns the server's lines in the user's language: one for each rule, and a last one for all other users. */
export function describeServing({ serves }: Flag): string[] {
  return serves.map((line) =>
    line
      .replace(/the default in the application's code$/, t.codeDefault)
      .replace(/(?<=^\S+ )(is one of|equals|starts with|ends with)(?= )/, (words) => {
        const { operators } = t;
        const known = { "is one of": operators.in, equals: operators["=="], "starts with": operators.starts_with };
        return (known as Record<string, string>)[words] ?? operators.ends_with;
      }),
  );
}

export function Serving({ flag }: { flag: Flag }) {
  const lines = describeServing(flag);
  return (
    <>
      {lines.slice(0, -1).map((rule) => (
        <small class="block">{rule}</small>
      ))}
      {lines.at(-1)}
      {flag.state === "on" && flag.shares.length > 0 && (
        <div class="bar">
          {flag.shares.map(({ variant, share }, i) => (
            <span
              data-tone={variant === flag.offVariant ? undefined : TONES[i % 3]}
              style={{ flexGrow: share * 100 }}
            />
          ))}
        </div>
      )}
      {flag.state === "suspended" && <small class="block">{t.rulesSuspended}</small>}
    </>
  );
}
