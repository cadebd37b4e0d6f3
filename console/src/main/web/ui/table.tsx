import type { ComponentChildren } from "preact";
import { t } from "../i18n/words";
import { Button } from "./button";
import { Empty } from "./card";
import { usePortion } from "./portion";

export interface Column<Row> {
  /** If no column has a title, the table has no header. */
  title?: string;
  /** `text` wraps anywhere, `narrow` never wraps, `soft` is secondary text, and `actions` holds buttons. */
  kind?: "text" | "narrow" | "soft" | "narrow soft" | "text soft" | "text subject" | "actions";
  /** Whether a dense table still repeats this title on a phone. */
  labeled?: boolean;
  cell: (row: Row) => ComponentChildren;
}

interface TableProps<Row> {
  rows: Row[];
  columns: Column<Row>[];
  /** Identifies a row. Needed if its cells have state or buttons. */
  rowKey?: (row: Row) => string | number;
  /** The sentence that replaces a table without rows. */
  empty?: string;
  /** How many rows are rendered at a time. */
  portion?: number;
  /** For cells that explain themselves. On a phone they share lines, and do not repeat their column titles. */
  dense?: boolean;
}

/** A table that renders long lists in portions and becomes a list of cards on a phone. */
export function Table<Row>({ rows, columns, rowKey, empty, portion = 100, dense }: TableProps<Row>) {
  const [shown, more] = usePortion(rows, portion);
  if (rows.length === 0) return empty ? <Empty text={empty} /> : null;
  return (
    <div class="table-scroll">
      <table class={dense ? "table dense" : "table"}>
        {columns.some((column) => column.title) && (
          <thead>
            <tr>
              {columns.map(({ title }) => (
                <th>{title ?? <span class="visually-hidden">{t.actions}</span>}</th>
              ))}
            </tr>
          </thead>
        )}
        <tbody>
          {shown.map((row, i) => (
            <tr key={rowKey?.(row) ?? i}>
              {columns.map(({ title, kind = "", labeled, cell }) => (
                <td class={kind} data-label={dense && !labeled ? undefined : title}>
                  <div>{cell(row)}</div>
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      {more}
    </div>
  );
}

interface PagerProps<Cursor> {
  current: Cursor | undefined;
  next: Cursor | null | undefined;
  onChange: (cursor: Cursor | undefined) => void;
}

/** Pages through a list that the server returns with a cursor. */
export function Pager<Cursor>({ current, next, onChange }: PagerProps<Cursor>) {
  if (!current && !next) return null;
  return (
    <div class="pager row end">
      <Button label={t.firstPage} disabled={!current} onClick={() => onChange(undefined)} />
      <Button label={t.nextPage} disabled={!next} onClick={() => onChange(next ?? undefined)} />
    </div>
  );
}
