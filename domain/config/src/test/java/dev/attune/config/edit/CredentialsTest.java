package dev.attune.config.edit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.config.format.Document;
import dev.attune.config.format.Format;
import dev.attune.config.format.ParseLimits;
import dev.attune.config.format.SecretSyntax;
import dev.attune.model.Bytes;
import dev.attune.model.config.Placeholders;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class CredentialsTest {
    private static final long SEED = Long.getLong("attune.seed", 1);
    private static final String PEM = "-----BEGIN RSA PRIVATE KEY-----\nAAAA\n-----END RSA PRIVATE KEY-----\n";

    private final Random random = new Random(SEED);

    @ParameterizedTest
    @ValueSource(
            strings = {
                "spring.datasource.password=root",
                "DB_PASSWORD=123456",
                "spring.mail.password=abcd efgh ijkl mnop",
                "users[0].pwd=x",
                "db.password=密码Zq9k1x",
                "db.password=Zq9k2x密码",
                "db.password=Zq9k4x${a",
                "oauth.clientSecret=/k3Jd8s0Qm2Lx9Vb7Tn4",
                "jwt.secret=a long phrase",
                "minio.secret-key=minioadmin",
                "maps.api-key=demo",
                "bot.token=12345:abc",
                "maps.key=3f9a1c7e5b2d4f60",
                "jwt.secret.refresh=3f9a1c7e5b2d4f60",
                "tls=" + PEM,
                "url=mongodb://ann:pw@db/orders",
                "url=redis://:pw@cache:6379",
                "url=jdbc:postgresql://db/orders?user=ann&password=pw",
                "sasl.jaas.config=PlainLoginModule required username=\"a\" password=\"b\";",
                "headers.x=Bearer 3f9a1c7e5b2d4f603f9a1c7e",
                "password=${DB_PASSWORD:root}",
                "password=${A:${B:root}}",
                "login=${DB_PASSWORD:-root}",
                "password=Correct horse battery",
                "password=Password",
                "password=!@#$%",
                "password=Mockingbird7",
                "db.password.prod=Winter2026!",
                "password=you shall not pass",
                "password=yourStrong(!)Password",
                "password=<k3Jd8",
                "basic.auth.user.info=app:Plum4tree9",
                "db.connection=Password=Plum4tree9;User ID=app;Server=db.example",
                "db.dsn=app:Plum4tree9@tcp(db.example:3306)/shop",
                "db.url=jdbc:oracle:thin:c##app/Plum4tree9@db.example:1521/shop",
                "job.args=--spring.redis.password=Plum4tree9",
                "command=redis-server --requirepass Plum4tree9",
                "jaas=org.example.LoginModule required username = \"app\" password = \"Plum4tree9\";",
                "embedded={\"user\": \"app\", \"password\": \"Plum4tree9\"}",
                "embedded=db:\n  password: Plum4tree9\n",
                "db.url=postgres://app:Plum4tree9@${DB_HOST}/shop",
                "flags.pay.variants.live.apiKey=demo",
                "name=public{sealed:1.k.app~AA}"
            })
    void credential_matches(String line) {
        assertThat(matches(line)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "password=",
                "password=${DB_PASSWORD}",
                "password=${DB_PASSWORD:}",
                "password=${DB_PASSWORD:-}",
                "password=${DB_PASSWORD:?set it first}",
                "password=${DB_PASSWORD:changeme}",
                "password=${DB_PASSWORD:{sealed:1.k.app~AA}}",
                "password=your-password",
                "api-key=sk-xxxx",
                "password.encoder=pbkdf2-sha256",
                "password={cipher}{key:old}{sealed:1.k.app~AA}",
                "password=${DB_PASSWORD:~}",
                "api-key=++++++++",
                "client-secret=CLIENT_SECRET",
                "price-per-token=0.00002",
                "input.token=1.5e-6",
                "pad_token=[PAD]",
                "eos_token=<|endoftext|>",
                "role.get-api-key=PARTNER_MANAGER,ADMIN",
                "claim.session-token=session_token",
                "secret.request-time=2018-12-10T06:12:52.994Z",
                "password.pattern=^(?=.*[0-9]).{8,20}[a-zA-Z0-9]{1,2}$",
                "flags.sign-in.variants.password=password",
                "url=postgres://${USER}:${PASSWORD}@${HOST:db}/shop",
                "query=select 1 from users u where u.password = ? and token=:token",
                "password=@db.password@",
                "password={cipher}3f9a1c7e5b2d4f60",
                "password=ENC(3f9a1c7e5b2d4f60)",
                "password={secret}x",
                "password=" + SecretSyntax.MASK,
                "password.min-length=8",
                "password=/run/secrets/db",
                "private-key=classpath:app.key",
                "mail.reset-password=reset-template",
                "show-password=true",
                "logging.level.com.example.token=DEBUG",
                "jwt.access-token=30m",
                "jwt.token=Authorization",
                "token-uri=https://example.com/token",
                "routing-key=orders.created.v1",
                "rsa.public-key=3f9a1c7e5b2d4f60",
                "client-id=3f9a1c7e5b2d4f60",
                "bypass=all",
                "url=https://example.com:8443/a@b",
                "link=https://example.com/reset?token=",
                "link=https://example.com/reset?token={token}"
            })
    void otherValue_doesNotMatch(String line) {
        assertThat(matches(line)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"Password", "Kennwort", "Enter your password", "密码", "至少 8 位密码"})
    void labelOfAMessageBundle_doesNotMatch(String label) {
        assertThat(List.of(
                        "messages_de.properties",
                        "ValidationMessages.properties",
                        "i18n/login.yaml",
                        "zh-CN.json",
                        "lang_da.properties"))
                .noneMatch(file -> CredentialRule.matches(file, "login.password", label))
                .allMatch(file -> CredentialRule.matches(file, "mail.password", "3f9a1c7e5b2d4f60"));
        assertThat(List.of("messages-service.yml", "application_qa.properties"))
                .allMatch(file -> CredentialRule.matches(file, "login.password", "Kennwort"));
    }

    @Test
    void script_hasCredentialsOnlyInQuotes() {
        assertThat(mark("rules.mvel", "pwd = name.substring(0, 4);\ntoken = next()\npassword = 'a';\n"))
                .isEqualTo("pwd = name.substring(0, 4);\ntoken = next()\npassword = {secret}'a';\n");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "<r><property name='password' value='pw'/><property name='user' value='ann'/></r>",
                "<r><property name='password' value='pw'/></r>",
                "<r><entry key='db.password'>pw</entry><entry key='user'>ann</entry></r>",
                "<r><property><name>db.password</name><value>pw</value></property></r>"
            })
    void valueBesideAPasswordsName_isFound(String content) {
        assertThat(Credentials.find(read("a.xml", content)))
                .extracting(NamedValue::value)
                .containsExactly("pw");
    }

    @Test
    void anyValue_isTheSameAfterItsDecryption_andIsResolvedInTheSameWay() {
        List<String> pieces = List.of("${", "}", "{", ":", "$", "\\", "a", "b", "Zq");
        for (int i = 0; i < 20_000; i++) {
            String value = random.ints(random.nextInt(10), 0, pieces.size())
                    .mapToObj(pieces::get)
                    .collect(Collectors.joining("", "${a:", "}"));
            Map<String, String> plaintexts = new HashMap<>();

            String encrypted = SecretValues.encrypt(value, true, text -> {
                String ciphertext = "{sealed:1.k.app~" + plaintexts.size() + "}";
                plaintexts.put(ciphertext, Placeholders.ofText(text));
                return ciphertext;
            });

            assertThat(Placeholders.filled(encrypted, plaintexts))
                    .as("seed %d", SEED)
                    .isEqualTo(value);
            assertThat(SecretValues.isPartlyEncrypted(encrypted, true))
                    .as(value)
                    .isFalse();
        }
    }

    @Test
    void anySpellingOfAKey_givesTheSameAnswer() {
        List<String> words = List.of("db", "api", "key", "secret", "password", "token", "reset", "length", "id");
        for (int i = 0; i < 2000; i++) {
            List<String> key = random.ints(1 + random.nextInt(4), 0, words.size())
                    .mapToObj(words::get)
                    .toList();
            String value = List.of("8", "word", "3f9a1c7e5b2d4f60").get(random.nextInt(3));
            String camel = key.stream()
                    .map(each -> each.substring(0, 1).toUpperCase(Locale.ROOT) + each.substring(1))
                    .collect(Collectors.joining());

            assertThat(List.of(String.join("-", key), String.join("_", key).toUpperCase(Locale.ROOT), camel))
                    .as("seed %d, %s", SEED, value)
                    .allMatch(each -> CredentialRule.matches("a.yaml", each, value)
                            == CredentialRule.matches("a.yaml", String.join(".", key), value));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"a.properties", "a.yaml", "a.json", "a.toml"})
    void anyPassword_isEncryptedAsItIs_andNothingElse(String file) {
        String start =
                file.endsWith("json") ? "{\"user\": \"ann\"}" : file.endsWith("yaml") ? "user: ann" : "user=\"ann\"";
        String alphabet = "aZ09 #:=\"'\\!&,é";
        for (int i = 0; i < 200; i++) {
            String password = random.ints(1 + random.nextInt(12), 0, alphabet.length())
                    .mapToObj(at -> alphabet.substring(at, at + 1))
                    .collect(Collectors.joining("", "p", "w"));
            Document content = KeyEdits.apply(read(file, start), KeyEdit.set("password", password));
            List<String> encrypted = new ArrayList<>();

            Document stored = SecretMarks.encrypt(
                    file,
                    Credentials.mark(content, Credentials.find(content), part -> "{sealed:1.k.app~AA}"),
                    plaintext -> {
                        encrypted.add(plaintext);
                        return "{sealed:1.k.app~AA}";
                    });

            assertThat(encrypted).as("seed %d", SEED).containsOnly(password);
            assertThat(stored.values()).contains(content.values().get(0));
            assertThat(Credentials.find(stored)).isEmpty();
        }
    }

    @Test
    void plainText_hasCredentialsInAssignments_orIsOne() {
        assertThat(mark(".env", "USER=ann\r\nexport DB_PASSWORD=\"a$b\"\r\nTOKEN=\"\"\r\nPWD= # none\r\n"))
                .isEqualTo("USER=ann\r\nexport DB_PASSWORD={secret}\"a$b\"\r\nTOKEN=\"\"\r\nPWD= # none\r\n");
        assertThat(mark("tls.key", PEM)).isEqualTo("{secret}\n" + PEM);
    }

    @Test
    void comment_exemptsOnlyItsKey() {
        assertThat(mark("a.properties", "# attune:plaintext maps.api-key\nmaps.api-key=a\nmail.api-key=b\n"))
                .endsWith("maps.api-key=a\nmail.api-key={secret}b\n");
    }

    @Test
    void masks_hideCredentials_andShowWhichChanged() {
        assertThat(Credentials.mask(
                        "a.properties",
                        Format.of("a.properties"),
                        "a.pwd=one\nb.pwd=two\nc=1",
                        "a.pwd=one\nb.pwd=three\nc=2",
                        ParseLimits.DEFAULT))
                .isEqualTo(new Credentials.Masked(
                        "a.pwd=••••••\nb.pwd=••••••\nc=1", "a.pwd=••••••\nb.pwd=•••••• (new secret)\nc=2"));
        assertThat(Credentials.mask("tls.key", Format.of("tls.key"), "", PEM, ParseLimits.DEFAULT)
                        .after())
                .isEqualTo("•••••• (new secret)");
    }

    @Test
    void masks_hideWhatALocalFileMarksAsSecret() {
        String marked = "a={secret}one\nb={secret}\nc=1";

        assertThat(Credentials.mask("a.properties", Format.PROPERTIES, marked, "{secret}\nc=1", ParseLimits.DEFAULT))
                .isEqualTo(new Credentials.Masked("a=••••••\nb={secret}\nc=1", "•••••• (new secret)"));
    }

    @Test
    void masks_hideAnOverriddenLine() {
        String text = "a.pwd=first\r\na.pwd=second\r\nb=1\r\nb=2";

        assertThat(Credentials.mask("a.properties", Format.PROPERTIES, text, "", ParseLimits.DEFAULT)
                        .before())
                .isEqualTo("a.pwd=••••••\r\na.pwd=••••••\r\nb=1\r\nb=2");
    }

    /** A quadratic rule would need hours. */
    @ParameterizedTest
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    @ValueSource(
            strings = {
                "a",
                "1",
                "://a:",
                ":thin:a",
                "-D",
                " password=",
                "-----BEGIN ",
                "aB",
                "<",
                "/",
                "Aa",
                "a=",
                "key=",
                "${a:",
                "\n a: ",
                "xx_",
                "a,"
            })
    @Tag("full")
    void hugeKeyAndValue_takeLinearTime(String piece) {
        String huge = piece.repeat(500_000 / piece.length());

        assertThat(CredentialRule.matches("a.yaml", huge + ".size", "x@=" + huge.replace("password", "passport")))
                .isFalse();
        assertThat(CredentialRule.matches("a.yaml", huge + ".password", "x@=" + huge))
                .isTrue();
    }

    private static boolean matches(String line) {
        String[] pair = line.split("=", 2);
        return CredentialRule.matches("a.yaml", pair[0], pair[1]);
    }

    private static String mark(String file, String text) {
        Document content = read(file, text);
        return Credentials.mark(content, Credentials.find(content), part -> "{sealed:1.k.app~AA}")
                .toUtf8();
    }

    private static Document read(String file, String text) {
        return Document.read(file, Bytes.utf8(text));
    }
}
