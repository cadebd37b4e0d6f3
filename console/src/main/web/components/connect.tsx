import { useState } from "preact/hooks";
import { BASE } from "../api/base";
import { useHealth } from "../api/health";
import { api, call } from "../api/http";
import { checkAdministrator, type Grant } from "../api/rights";
import { Button, Segments } from "../ui/button";
import { Snippet } from "../ui/card";
import { t } from "../i18n/words";

const CLIENTS = { spring: "Spring Boot", java: "Java", curl: "curl" };

type Library = [group: string, artifact: string, version?: string];

const ACTUATOR: Library = ["org.springframework.boot", "spring-boot-starter-actuator"];

function toMaven([group, artifact, version]: Library): string {
  const versionLine = version ? `  <version>${version}</version>\n` : "";
  return `<dependency>\n  <groupId>${group}</groupId>\n  <artifactId>${artifact}</artifactId>\n${versionLine}</dependency>`;
}

/** The token and the lines that connect an application. */
export function ConnectGuide({ env, app }: { env: string; app: string }) {
  const [client, setClient] = useState<keyof typeof CLIENTS>("spring");
  const [token, setToken] = useState<string>();
  const build = useHealth(600).value?.members.find((member) => member.version)?.version;
  // A node appends its commit, which is not part of the libraries' version.
  const version = build?.split("+")[0] ?? "VERSION";
  const endpoint = location.origin + BASE;
  const createToken = async () => {
    const grants: Grant[] = [
      { environment: env, application: app, file: "*", verbs: ["read", "read-secret", "report"] },
    ];
    setToken(
      (await call<{ token: string }>("POST", api`tokens`, { body: { name: `${env}-${app}`, role: "scoped", grants } }))
        .token,
    );
  };
  const dependencies = (...libraries: Library[]) => [
    `mvn install -DskipTests -Drevision=${version} -pl clients/spring-boot-starter -am`,
    libraries.map(toMaven).join("\n"),
    `// Gradle, with mavenLocal()\n${libraries.map((library) => `implementation("${library.join(":")}")`).join("\n")}`,
  ];
  const snippets = {
    spring: [
      ...dependencies(["dev.attune", "attune-spring-boot-starter", version], ACTUATOR),
      `spring.application.name=${app}\nspring.config.import=attune:\nattune.environment=${env}\nattune.endpoints=${endpoint}`,
    ],
    java: [
      ...dependencies(["dev.attune", "attune-client", version]),
      `AttuneClient client = AttuneClient.builder().endpoints("${endpoint}").token(System.getenv("ATTUNE_TOKEN")).build();\nConfig config = client.config(InstanceSpec.of("${app}-1", "${env}", "${app}"));`,
    ],
    curl: [
      `curl -N -H "Authorization: Bearer $ATTUNE_TOKEN" "${location.origin}${api`envs/${env}/apps/${app}/subscribe`}?instance=curl-1"`,
    ],
  };
  return (
    <>
      <div class="row">
        <p class="grow">{token ? t.copyNow : t.connectHelp}</p>
        {!token && <Button label={t.createToken} blocked={checkAdministrator()} onClick={createToken} />}
      </div>
      {token && <Snippet text={`export ATTUNE_TOKEN=${token}`} />}
      <Segments label={t.type} options={CLIENTS} value={client} onChange={setClient} />
      {client === "spring" && <p>{t.connectActuator}</p>}
      {client !== "curl" && <p>{t.connectInstall}</p>}
      {snippets[client].map((text) => (
        <Snippet text={text} />
      ))}
    </>
  );
}
