package dev.attune.client.websocket;

import java.util.List;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SNIServerName;

/** The TLS rules for host names. They match those of the JDK's HTTP client, which applications use for the API. */
final class TlsNames {
    private TlsNames() {}

    /**
     * Returns the SNI names for a host. A name without a dot is sent, but not an IP address or a name with an
     * underscore.
     */
    static List<SNIServerName> of(String host) {
        if (host.contains(":") || host.contains("_") || host.matches("[0-9.]+")) return List.of();
        return List.of(new SNIHostName(host.endsWith(".") ? host.substring(0, host.length() - 1) : host));
    }

    /** Returns whether host name verification is enabled. */
    static boolean areChecked() {
        String off = System.getProperty("jdk.internal.httpclient.disableHostnameVerification");
        return off == null || !(off.isEmpty() || Boolean.parseBoolean(off));
    }
}
