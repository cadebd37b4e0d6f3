package dev.attune.model.tls;

import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.text.TextFile;
import dev.attune.model.text.UnreadableTextException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.Collection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** Builds a TLS context from CA certificates. */
public final class TrustedCertificates {
    private TrustedCertificates() {}

    /**
     * Returns a context that trusts only the CA certificates in {@code pem}, and none of the JDK's.
     *
     * @param pem one or more certificates in PEM format
     */
    public static SSLContext trust(byte[] pem) {
        try {
            Collection<? extends Certificate> certificates =
                    CertificateFactory.getInstance("X.509").generateCertificates(new ByteArrayInputStream(plain(pem)));
            if (certificates.isEmpty())
                throw new AttuneException(
                        ErrorCode.INVALID_ARGUMENT, "authority: no certificate (expected: one or more in PEM)");
            KeyStore store = KeyStore.getInstance("PKCS12");
            store.load(null, null);
            int number = 0;
            for (Certificate each : certificates) store.setCertificateEntry("authority-" + number++, each);
            TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
            trust.init(store);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, trust.getTrustManagers(), null);
            return context;
        } catch (GeneralSecurityException | IOException e) {
            throw new AttuneException(
                    ErrorCode.INVALID_ARGUMENT, "authority: not readable (expected: certificates in PEM)", e);
        }
    }

    /** Re-encodes the text as UTF-8 without a byte order mark, which would make the JDK skip the first certificate. */
    private static byte[] plain(byte[] pem) {
        try {
            return TextFile.read("authority", pem).getBytes(StandardCharsets.UTF_8);
        } catch (UnreadableTextException e) {
            // The certificates may be binary (DER).
            return pem;
        }
    }
}
