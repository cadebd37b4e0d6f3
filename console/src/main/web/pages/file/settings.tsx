import { filePath } from "../../api/files";
import { useLive } from "../../api/live";
import { checkPermission } from "../../api/rights";
import type { Coordinate, FileSettings } from "../../api/types";
import { SettingsForm } from "../../components/settings-form";
import { Card } from "../../ui/card";
import { Checkbox, Field } from "../../ui/fields";
import type { FormValues } from "../../ui/form";
import { Shown } from "../../ui/shown";
import { t } from "../../i18n/words";

const readFields = (values: FormValues): Partial<FileSettings> => ({
  public: values.has("public"),
  owner: values.text("owner"),
  tags: values.list("tags"),
  schema: values.text("schema"),
  environmentKeys: values.list("environmentKeys"),
});

export function FileSettingsForm({ file }: { file: Coordinate }) {
  const path = `${filePath(file)}/settings`;
  const blocked = checkPermission(file, "edit", "release");
  return (
    <Card padded>
      <Shown of={useLive<FileSettings>(path, {}, 60)}>
        {(stored) => (
          <SettingsForm path={path} stored={stored} blocked={blocked} read={readFields}>
            {(settings) => (
              <>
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
                  {t.public}
                </Checkbox>
              </>
            )}
          </SettingsForm>
        )}
      </Shown>
    </Card>
  );
}
