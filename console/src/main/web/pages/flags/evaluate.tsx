import { useState } from "preact/hooks";
import { api, call } from "../../api/http";
import { Stat } from "../../ui/card";
import { Dialog } from "../../ui/dialog";
import { Checkbox } from "../../ui/fields";
import { Form, FormValues } from "../../ui/form";
import { t, translate } from "../../i18n/words";
import { readTargeting, type Flag } from "../../flags/model";

interface FlagPreview {
  reason: string;
  variant?: string;
  value?: string;
}

/** Has the server evaluate a flag for one user. */
export function EvaluateDialog({
  name,
  flag,
  text,
  isDraft,
}: {
  name: string;
  flag: Flag;
  text: string;
  isDraft: boolean;
}) {
  const [result, setResult] = useState<FlagPreview>();
  const attributes = (readTargeting(flag)?.rules ?? [])
    .map(({ attribute }) => attribute)
    .filter((attribute) => !attribute.includes("."));
  const example = { ...Object.fromEntries(attributes.map((attribute) => [attribute, ""])), targetingKey: "user-1" };
  const evaluate = async (values: FormValues) => {
    const body = {
      text,
      flag: name,
      context: values.text("context"),
      bucketing: values.has("legacy") ? "legacy" : "current",
    };
    setResult(await call<FlagPreview>("POST", api`flags/evaluate`, { body }));
  };
  return (
    <Dialog title={`${name} · ${isDraft ? t.draft : t.current}`}>
      <Form action={t.evaluate} onSubmit={evaluate}>
        <div class="stack" onInput={() => setResult(undefined)}>
          <label class="field">
            <span>{t.userAttributes}</span>
            <textarea
              name="context"
              required
              class="code"
              rows={6}
              spellcheck={false}
              defaultValue={JSON.stringify(example, null, 2)}
            />
          </label>
          <Checkbox name="legacy">{t.legacyBucketing}</Checkbox>
        </div>
        <div role="status">
          {result && (
            <Stat label={t.serves} value={result.variant ? `${result.variant} = ${result.value}` : t.codeDefault}>
              {flag.state === "suspended" ? t.flagDisabled : translate(t.flagReasons, result.reason)}
            </Stat>
          )}
        </div>
      </Form>
    </Dialog>
  );
}
