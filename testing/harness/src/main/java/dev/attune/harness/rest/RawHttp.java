package dev.attune.harness.rest;

import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;

/** Sends requests byte for byte, including malformed requests. Each character is one byte. */
public final class RawHttp {
    private RawHttp() {}

    /** Returns the text of a request that closes its connection. */
    public static String request(String method, String target, String body) {
        String type =
                body.startsWith("{") || body.startsWith("[") ? "application/json" : "application/x-www-form-urlencoded";
        return method + " " + target + " HTTP/1.1\r\nHost: node\r\nConnection: close\r\nContent-Type: " + type
                + "\r\nContent-Length: " + body.length() + "\r\n\r\n" + body;
    }

    /** Connects to {@code host:port} and sends. */
    public static Socket open(String address, String bytes) throws IOException {
        Socket socket = new Socket(address.split(":")[0], Integer.parseInt(address.split(":")[1]));
        socket.setSoTimeout(30_000);
        socket.getOutputStream().write(bytes.getBytes(StandardCharsets.ISO_8859_1));
        return socket;
    }

    /** Sends a request and returns the whole response, including its headers. */
    public static String send(String address, String bytes) throws IOException {
        try (Socket socket = open(address, bytes)) {
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1);
        }
    }

    /** Sends a GET request and returns the whole response. */
    public static String get(String address, String target) throws IOException {
        return send(address, request("GET", target, ""));
    }
}
