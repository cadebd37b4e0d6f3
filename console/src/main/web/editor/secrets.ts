import { Decoration, EditorView, MatchDecorator, ViewPlugin, WidgetType, type ViewUpdate } from "@codemirror/view";
import { maskSecret } from "../text/marks";

class SecretChip extends WidgetType {
  private readonly label: string;

  constructor(label: string) {
    super();
    this.label = label;
  }

  override toDOM(): HTMLElement {
    return Object.assign(document.createElement("span"), { className: "secret", textContent: this.label });
  }
}

const matcher = new MatchDecorator({
  regexp: /\{sealed:[\w.~:@+-]+\}/g,
  decoration: ([secret]) => Decoration.replace({ widget: new SecretChip(maskSecret(secret)) }),
});

/** Shows each encrypted value as one chip, which can only be deleted as a whole. */
export const secretChips = ViewPlugin.define(
  (view) => ({
    chips: matcher.createDeco(view),
    update(update: ViewUpdate) {
      this.chips = matcher.updateDeco(update, this.chips);
    },
  }),
  {
    decorations: ({ chips }) => chips,
    provide: (plugin) => EditorView.atomicRanges.of((view) => view.plugin(plugin)?.chips ?? Decoration.none),
  },
);
