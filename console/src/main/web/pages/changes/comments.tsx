import { useState } from "preact/hooks";
import { locate } from "../../api/files";
import { api } from "../../api/http";
import { mutate } from "../../api/live";
import { checkPermission } from "../../api/rights";
import type { ChangeDetails } from "../../api/types";
import { at } from "../../components/here";
import { Card } from "../../ui/card";
import { Form } from "../../ui/form";
import { Count } from "../../ui/status";
import { Ago } from "../../ui/time";
import { t } from "../../i18n/words";

const CHANGE_REFERENCE = /#([0-9a-f]{12})\b/;

/** The discussion of a change request. */
export function Comments({ env, change: { id, edits, comments = [] } }: { env: string; change: ChangeDetails }) {
  const [text, setText] = useState("");
  const files = edits.map((edit) => locate(env, edit));
  const blocked =
    checkPermission(files, "release") && checkPermission(files, "approve") && checkPermission(files, "edit");
  const submit = async () => {
    await mutate("POST", api`envs/${env}/changes/${id}/comments`, { body: { text } });
    setText("");
  };
  return (
    <Card padded title={t.comments} extra={<Count of={comments.length} />}>
      {comments.map((comment) => (
        <article class="inset">
          <strong>{comment.author}</strong>{" "}
          <small>
            <Ago at={comment.created} />
          </small>
          <p class="verbatim">
            {comment.text
              .split(CHANGE_REFERENCE)
              .map((part, i) => (i % 2 ? <a href={at.change(env, part)}>#{part}</a> : part))}
          </p>
        </article>
      ))}
      <Form action={t.addComment} blocked={blocked} onSubmit={submit}>
        <textarea
          required
          rows={2}
          maxLength={4_000}
          aria-label={t.writeComment}
          placeholder={t.writeComment}
          disabled={Boolean(blocked)}
          value={text}
          onInput={(event) => setText(event.currentTarget.value)}
        />
      </Form>
    </Card>
  );
}
