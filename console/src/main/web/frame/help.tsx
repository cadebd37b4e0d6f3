import { Dialog } from "../ui/dialog";
import { Table } from "../ui/table";
import { t } from "../i18n/words";

export function ShortcutHelp() {
  return (
    <Dialog title={t.shortcuts}>
      <Table
        rows={Object.entries(t.keyMeanings)}
        columns={[{ kind: "narrow", cell: ([keys]) => <kbd>{keys}</kbd> }, { cell: ([, meaning]) => meaning }]}
      />
    </Dialog>
  );
}
