import { filePath } from "../../api/files";
import { ONCE, mutate, useLive } from "../../api/live";
import { checkPermission } from "../../api/rights";
import type { Coordinate, FileSettings } from "../../api/types";
import { Card } from "../../ui/card";
import { Checkbox, Field } from "../../ui/fields";
import { Form, FormValues } from "../../ui/form";
import { Shown } from "../../ui/shown";
import { showToast } from "../../ui/toast";
import { t } from "../../i18n/words";

export function FileSettingsForm({ file }: { file: Coordinate }) {
  const path = `${filePath(file)}/settings`;
  const save = async (values: FormValues) => {
    const body: FileSettings = {
      public: values.has("public"),
      owner: values.text("owner"),
      tags: values.list("tags"),
      schema: values.text("schema"),
      environmentKeys: values.list("environmentKeys"),
    };
    await mutate("PUT", path, { body });
    showToast(t.saved);
  };
  return (
    <Card padded>
      <Shown of={useLive<FileSettings>(path, {}, ONCE)}>
        {(settings) => (
          <Form action={t.save} blocked={checkPermission(file, "edit", "release")} onSubmit={save}>
            <div class="columns">
              <Field name="owner" label={t.owner} initial={settings.owner} />
              <Field name="tags" label={t.tags} initial={settings.tags.join(", ")} help={t.commaSeparated} />
              <Field name="schema" label={t.schema} initial={settings.schema} help={t.schemaHelp} />
              <Field
                name="environmentKeys"
                label={t.environmentKeys}
                initial={settings.environmentKeys?.join(", ")}
                help={t.environmentKeysHelp}
              />
            </div>
            <Checkbox name="public" defaultChecked={settings.public}>
              {t.publicHelp}
            </Checkbox>
          </Form>
        )}
      </Shown>
    </Card>
  );
}
