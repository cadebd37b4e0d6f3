package dev.attune.transport;

import dev.attune.model.AttuneException;
import dev.attune.model.tls.TlsIdentity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;

/**
 * Detects the rotation of a certificate, its key and related files. Rotation tools write the files one after the other,
 * so they may not match for a moment. Not thread-safe.
 */
public final class CertificateFiles {
    private final Path certificate;
    private final Path key;
    private final List<Path> further;
    private byte[] seen;

    /**
     * Treats the current content of the files as the content in use.
     *
     * @param further other files to watch, such as the CA certificates
     */
    public CertificateFiles(Path certificate, Path key, Path... further) throws IOException {
        this.certificate = certificate;
        this.key = key;
        this.further = List.of(further);
        this.seen = digest();
    }

    /**
     * Returns whether the files have changed since the last check, and hold a matching certificate and key.
     *
     * @throws IOException if the new files are unusable, once for each content; the caller should keep using the old
     *     ones
     */
    public boolean replaced() throws IOException {
        byte[] now = digest();
        if (Arrays.equals(now, seen)) return false;
        seen = now;
        try {
            readIdentity(certificate, key);
        } catch (AttuneException e) {
            throw new IOException(e.getMessage(), e);
        }
        return true;
    }

    /** Returns the expiry time of the certificate on disk, or of its last CA certificate if that is earlier. */
    public Instant end() throws IOException {
        Instant end = ends(certificate).get(0);
        for (Path each : further) end = Collections.min(List.of(end, Collections.max(ends(each))));
        return end;
    }

    private static List<Instant> ends(Path file) throws IOException {
        return TlsIdentity.parseCertificates(file.toString(), Files.readAllBytes(file)).stream()
                .map(each -> each.getNotAfter().toInstant())
                .toList();
    }

    private byte[] digest() throws IOException {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            digest.update(Files.readAllBytes(certificate));
            digest.update(Files.readAllBytes(key));
            for (Path each : further) digest.update(Files.readAllBytes(each));
            return digest.digest();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }

    static TlsIdentity readIdentity(Path certificate, Path key) throws IOException {
        return TlsIdentity.parse(
                certificate.toString(), Files.readAllBytes(certificate), key.toString(), Files.readAllBytes(key));
    }
}
