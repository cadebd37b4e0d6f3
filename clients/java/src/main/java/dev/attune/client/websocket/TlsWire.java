package dev.attune.client.websocket;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLEngineResult.Status;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;

/** A TLS connection that uses the JDK's engine. Reads and writes share a lock, since a read may require a write. */
final class TlsWire implements Wire {
    private final Wire below;
    private final SSLEngine engine;
    // Between calls, each buffer is flipped for reading.
    private ByteBuffer arrived = ByteBuffer.allocate(0);
    private ByteBuffer opened = ByteBuffer.allocate(0);
    private ByteBuffer sealed = ByteBuffer.allocate(0);
    private boolean broughtBytes;

    private TlsWire(Wire below, SSLEngine engine) {
        this.below = below;
        this.engine = engine;
    }

    /**
     * Performs the TLS handshake, blocking. The server's certificate must be accepted by {@code trust} and match
     * {@code host}.
     */
    static TlsWire over(Wire below, SSLContext trust, String host, int port, ConnectDeadline deadline)
            throws IOException {
        SSLEngine engine = trust.createSSLEngine(host, port);
        engine.setUseClientMode(true);
        SSLParameters parameters = engine.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm(TlsNames.areChecked() ? "HTTPS" : null);
        parameters.setServerNames(TlsNames.of(host));
        // A busy node takes this offer as the sign of a client that retries.
        parameters.setApplicationProtocols(new String[] {"http/1.1"});
        engine.setSSLParameters(parameters);
        TlsWire wire = new TlsWire(below, engine);
        engine.beginHandshake();
        try {
            wire.shakeHands(deadline);
        } catch (SSLException refused) {
            // The alert lets the server log why the handshake failed.
            try {
                wire.closeOutput();
            } catch (IOException e) {
                refused.addSuppressed(e);
            }
            throw refused;
        }
        return wire;
    }

    private synchronized void shakeHands(ConnectDeadline deadline) throws IOException {
        while (true) {
            if (!write(ByteBuffer.allocate(0))) {
                deadline.await(SelectionKey.OP_WRITE);
            } else if (engine.getHandshakeStatus() == HandshakeStatus.NOT_HANDSHAKING) {
                return;
            } else {
                int taken = open();
                if (taken < 0) throw new EOFException(Dial.CLOSED_IN_HANDSHAKE);
                if (taken == 0) deadline.await(SelectionKey.OP_READ);
            }
        }
    }

    @Override
    public synchronized int read(ByteBuffer into) throws IOException {
        broughtBytes = false;
        while (!opened.hasRemaining()) {
            int taken = open();
            if (taken <= 0) return taken;
            // The server may have requested a key update.
            if (engine.getHandshakeStatus() != HandshakeStatus.NOT_HANDSHAKING) write(ByteBuffer.allocate(0));
        }
        int count = Math.min(opened.remaining(), into.remaining());
        into.put(opened.array(), opened.position(), count);
        opened.position(opened.position() + count);
        broughtBytes = true;
        return count;
    }

    /**
     * Decrypts one record and returns its size: 0 if no complete record has arrived, or -1 at the end of the stream.
     */
    private int open() throws IOException {
        while (true) {
            runTasks();
            opened = withRoom(opened, engine.getSession().getApplicationBufferSize());
            SSLEngineResult result = engine.unwrap(arrived, opened);
            opened.flip();
            if (result.getStatus() == Status.CLOSED) return -1;
            if (result.bytesConsumed() > 0) return result.bytesConsumed();
            // A record may exceed the buffer size that the engine reported. It now reports the larger size.
            if (result.getStatus() == Status.BUFFER_OVERFLOW) continue;
            if (result.getStatus() == Status.OK) throw new SSLException("the server's handshake cannot be answered");
            arrived = withRoom(arrived, engine.getSession().getPacketBufferSize() - arrived.remaining());
            int count = below.read(arrived);
            arrived.flip();
            if (count <= 0) return count;
        }
    }

    @Override
    public synchronized boolean write(ByteBuffer from) throws IOException {
        while (below.write(sealed)) {
            runTasks();
            if (!from.hasRemaining() && engine.getHandshakeStatus() != HandshakeStatus.NEED_WRAP) return true;
            SSLEngineResult result = wrap(from);
            if (result.bytesProduced() == 0) throw new SSLException("TLS takes nothing more: " + result.getStatus());
        }
        return false;
    }

    /** Sends {@code close_notify}, or the alert of a failed handshake. */
    @Override
    public synchronized void closeOutput() throws IOException {
        engine.closeOutbound();
        while (below.write(sealed) && !engine.isOutboundDone()) {
            if (wrap(ByteBuffer.allocate(0)).bytesProduced() == 0) return;
        }
    }

    private SSLEngineResult wrap(ByteBuffer from) throws SSLException {
        sealed = withRoom(sealed, engine.getSession().getPacketBufferSize());
        try {
            return engine.wrap(from, sealed);
        } finally {
            sealed.flip();
        }
    }

    private void runTasks() {
        for (Runnable task = engine.getDelegatedTask(); task != null; task = engine.getDelegatedTask()) task.run();
    }

    /** Returns a buffer with the unread bytes, ready for writing, with at least {@code room} bytes of free space. */
    private static ByteBuffer withRoom(ByteBuffer buffer, int room) {
        if (buffer.capacity() - buffer.remaining() >= room) return buffer.compact();
        return ByteBuffer.allocate(buffer.remaining() + room).put(buffer);
    }

    @Override
    public synchronized boolean holdsInput() {
        return opened.hasRemaining() || (broughtBytes && arrived.hasRemaining());
    }

    @Override
    public synchronized boolean holdsOutput() {
        return sealed.hasRemaining();
    }
}
