import "./app.css";
import { render } from "preact";
import { followChanges } from "./api/events";
import { Frame } from "./frame/frame";
import { Session, logInFromAddress } from "./frame/session";
import { followLinks } from "./components/here";
import { onPreference } from "./state/preferences";
import { watchDrafts } from "./components/drafts";
import { loadServerMessages } from "./i18n/server";

followLinks();
watchDrafts();
const draw = () =>
  render(
    <Session>
      <Frame />
    </Session>,
    document.body,
  );
// An effect may change a preference during a render, and renders must not nest.
onPreference(() => void loadServerMessages().then(draw));
await Promise.all([logInFromAddress(), loadServerMessages()]);
draw();
followChanges();
