import { Fragment, type ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { Problem, api, call, invalidInput, read, toProblem } from "../api/http";
import { ONCE, mutate, useReading } from "../api/live";
import { currentUser, type Caller } from "../api/rights";
import { useStore } from "../state/store";
import { Button } from "../ui/button";
import { Snippet } from "../ui/card";
import { Dialog } from "../ui/dialog";
import { opened } from "../ui/dialog-state";
import { Field } from "../ui/fields";
import { Form, FormValues } from "../ui/form";
import { ErrorNotice } from "../ui/shown";
import { t } from "../i18n/words";
import { Brand } from "./brand";
import { beginLogin, finishLogin, readLoginMethods } from "./login";

/** Why the login failed that this page load was part of. */
let failedLogin: Problem | undefined;

/** Completes a login by the link of `attune console`, or by the redirect of an identity provider. */
export async function logInFromAddress(): Promise<void> {
  const code = new URLSearchParams(location.hash.slice(1)).get("code");
  if (code) history.replaceState(null, "", location.pathname + location.search);
  try {
    await (code ? call("POST", api`session`, { body: { code } }) : finishLogin());
  } catch (failure) {
    failedLogin = toProblem(failure);
  }
}

/** Shows the login page until the user is known. If the session expires later, a dialog asks and the page stays. */
export function Session({ children }: { children: ComponentChildren }) {
  const caller = useReading("whoami", identify, 5);
  if (caller.value)
    return (
      <>
        <Fragment key={caller.value.name}>{children}</Fragment>
        {caller.problem?.status === 401 && <ExpiredDialog />}
      </>
    );
  if (!caller.problem) return <p class="waiting loading">{t.loading}</p>;
  return (
    <main class="login card stack">
      <Brand />
      <h1>{t.logInTitle}</h1>
      {caller.problem.status !== 401 && <ErrorNotice problem={caller.problem} />}
      <LoginForm />
    </main>
  );
}

async function identify(signal: AbortSignal): Promise<Caller> {
  const caller = await read<Caller>(api`whoami`, { signal });
  failedLogin = undefined;
  currentUser.set(caller);
  return caller;
}

function ExpiredDialog() {
  // Nothing works without a session, so the dialog opens again when it is closed.
  const [attempt, setAttempt] = useState(0);
  // A reset of the user's own password ends the session, and the login needs the password that is shown.
  const shown = useStore(opened);
  if (shown && "once" in shown) return null;
  return (
    <Dialog key={attempt} title={t.logInTitle} close={() => setAttempt(attempt + 1)}>
      <p>{t.sessionExpired}</p>
      <LoginForm keepsPage />
    </Dialog>
  );
}

/** With `keepsPage`, the identity provider opens in another tab, so that no input on this page is lost. */
function LoginForm({ keepsPage = false }) {
  const methods = useReading("login-methods", readLoginMethods, ONCE);
  const [problem, setProblem] = useState(failedLogin);
  const [prefersToken, setPrefersToken] = useState(false);
  const { provider, passwords } = methods.value ?? {};
  const clearProblem = () => setProblem(undefined);
  return (
    <>
      {problem && <ErrorNotice problem={problem} />}
      {provider && (
        <Button kind="primary" label={t.logInAt(provider)} onClick={() => beginLogin(keepsPage).catch(setProblem)} />
      )}
      {passwords && !prefersToken ? <PasswordForm onSubmit={clearProblem} /> : <TokenForm onSubmit={clearProblem} />}
      {passwords && (
        <Button label={prefersToken ? t.usePassword : t.useToken} onClick={() => setPrefersToken(!prefersToken)} />
      )}
    </>
  );
}

function PasswordForm({ onSubmit }: { onSubmit: () => void }) {
  const logIn = async (values: FormValues) => {
    onSubmit();
    const body = { name: values.text("name"), password: values.all("password")[0] };
    const { token } = await call<{ token: string }>("POST", api`login/password`, { body }).catch((failure) => {
      throw toProblem(failure).status === 401 ? invalidInput(t.wrongPassword) : failure;
    });
    await mutate("POST", api`session`, { token });
  };
  return (
    <Form action={t.logIn} onSubmit={logIn}>
      <Field name="name" required autofocus autocomplete="username" label={t.userName} />
      <Field name="password" type="password" required autocomplete="current-password" label={t.password} />
    </Form>
  );
}

function TokenForm({ onSubmit }: { onSubmit: () => void }) {
  const logIn = (values: FormValues) => {
    onSubmit();
    const token = values.text("token");
    if (!/^[!-~]+$/.test(token)) throw invalidInput(t.malformedToken);
    return mutate("POST", api`session`, { token });
  };
  return (
    <>
      <Form action={t.logIn} onSubmit={logIn}>
        <Field
          name="token"
          type="password"
          required
          autofocus
          autocomplete="current-password"
          label={t.token}
          help={t.tokenLocation}
        />
      </Form>
      <div class="stack tight">
        <small>{t.loginLinkHelp}</small>
        <Snippet text="attune console" />
      </div>
    </>
  );
}
