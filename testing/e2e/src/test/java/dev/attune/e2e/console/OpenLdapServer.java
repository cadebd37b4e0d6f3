package dev.attune.e2e.console;

import static org.awaitility.Awaitility.await;

import dev.attune.harness.process.ProcessLauncher;
import dev.attune.harness.process.RunningProcess;
import dev.attune.ports.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/**
 * Debian's {@code slapd} with a small company. It demands TLS and a bind. Like Active Directory, it reports success for a bind with an
 * empty password.
 *
 * @param port serves LDAP with StartTLS
 */
record OpenLdapServer(RunningProcess process, int port, Path certificate) implements AutoCloseable {
    static final String PROBE = "/usr/sbin/slapd -VV";

    private static final String CONFIGURATION = """
            include /etc/ldap/schema/core.schema
            include /etc/ldap/schema/cosine.schema
            include /etc/ldap/schema/nis.schema
            include /etc/ldap/schema/inetorgperson.schema
            modulepath /usr/lib/ldap
            moduleload back_mdb
            TLSCertificateFile "%s"
            TLSCertificateKeyFile "%s"
            allow bind_anon_dn
            security tls=1
            database mdb
            suffix dc=example,dc=org
            directory "%s"
            access to attrs=userPassword by * auth
            access to * by dn.exact=cn=attune,dc=example,dc=org read by * none
            """;

    private static final String ENTRIES = """
            dn: dc=example,dc=org
            objectClass: domain

            dn: cn=attune,dc=example,dc=org
            objectClass: person
            sn: attune
            userPassword: service-password

            dn: cn=Lee\\, Ann (ops),dc=example,dc=org
            objectClass: inetOrgPerson
            sn: Lee
            uid: ann
            userPassword: ann-password

            dn: uid=王芳,dc=example,dc=org
            objectClass: inetOrgPerson
            cn: Wang Fang
            sn: Wang
            userPassword: 王芳的密码

            dn: uid=guest,dc=example,dc=org
            objectClass: inetOrgPerson
            cn: Guest
            sn: Guest
            userPassword: guest-password

            dn: cn=SRE,dc=example,dc=org
            objectClass: groupOfNames
            member: cn=Lee\\, Ann (ops),dc=example,dc=org

            dn: cn=Team Orders,dc=example,dc=org
            objectClass: groupOfUniqueNames
            uniqueMember: uid=王芳,dc=example,dc=org
            """;

    static OpenLdapServer start(Path directory) throws Exception {
        Path data = Files.createDirectories(directory.resolve("data"));
        Path certificate = directory.resolve("ldap.pem");
        // slapd cannot read the EC keys of keytool.
        String request = "openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=ldap -addext subjectAltName=IP:127.0.0.1"
                + " -keyout ldap.key -out ldap.pem";
        ProcessLauncher.of(request.split(" ")).in(directory).runOrFail();
        String configuration = Files.writeString(
                        directory.resolve("slapd.conf"),
                        CONFIGURATION.formatted(certificate, directory.resolve("ldap.key"), data))
                .toString();
        Path entries = Files.writeString(directory.resolve("entries.ldif"), ENTRIES);
        ProcessLauncher.of("/usr/sbin/slapadd", "-f", configuration, "-l", entries.toString())
                .runOrFail();
        int port = Ports.free();
        String url = "ldap://127.0.0.1:" + port;
        RunningProcess process = ProcessLauncher.of("/usr/sbin/slapd", "-d", "0", "-f", configuration, "-h", url)
                .start();
        await().atMost(Duration.ofMinutes(1)).ignoreExceptions().untilAsserted(() -> connect(port));
        return new OpenLdapServer(process, port, certificate);
    }

    private static void connect(int port) throws IOException {
        new Socket(InetAddress.getLoopbackAddress(), port).close();
    }

    @Override
    public void close() {
        process.close();
    }
}
