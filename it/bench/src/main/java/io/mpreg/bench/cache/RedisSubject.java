package io.mpreg.bench.cache;

import io.mpreg.bench.peer.PeerFacts;
import io.mpreg.bench.peer.PeerProcess;
import io.mpreg.bench.peer.RedisServer;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;

/** A {@code redis-server} from the PATH on loopback, spoken to in batches of commands. */
final class RedisSubject implements CacheSubject {

    private static final int PIPELINE = 100;

    private final RedisServer server;
    private final String version;
    private final Socket socket;
    private final OutputStream out;
    private final InputStream in;

    RedisSubject(Path binary) throws IOException, InterruptedException {
        version = PeerProcess.version(binary);
        server = RedisServer.start(binary);
        socket = new Socket(InetAddress.getLoopbackAddress(), server.port());
        socket.setTcpNoDelay(true);
        out = new BufferedOutputStream(socket.getOutputStream(), 1 << 16);
        in = new BufferedInputStream(socket.getInputStream(), 1 << 16);
    }

    @Override
    public Map<String, Object> describe(Map<String, Object> settings) {
        return PeerFacts.server(version).with(settings);
    }

    @Override
    public long run(Access access, int from, int to) throws IOException {
        long found = 0;
        for (int first = from; first < to; first += PIPELINE) {
            int end = Math.min(to, first + PIPELINE);
            for (int i = first; i < end; i++) {
                int pick = access.picks()[i];
                byte[] key = access.keys()[pick].getBytes(StandardCharsets.US_ASCII);
                if (i % Access.WRITE_EVERY == 0) {
                    command("SET", key, access.values()[pick].bytes());
                } else {
                    command("GET", key);
                }
            }
            out.flush();
            for (int i = first; i < end; i++) {
                boolean there = reply();
                found += there && i % Access.WRITE_EVERY != 0 ? 1 : 0;
            }
        }
        return found;
    }

    private void command(String name, byte[]... arguments) throws IOException {
        out.write(("*" + (arguments.length + 1) + "\r\n").getBytes(StandardCharsets.US_ASCII));
        bulk(name.getBytes(StandardCharsets.US_ASCII));
        for (byte[] argument : arguments) {
            bulk(argument);
        }
    }

    private void bulk(byte[] text) throws IOException {
        out.write(("$" + text.length + "\r\n").getBytes(StandardCharsets.US_ASCII));
        out.write(text);
        out.write('\r');
        out.write('\n');
    }

    /** Reads a reply and returns whether it has a value. */
    private boolean reply() throws IOException {
        int type = in.read();
        String line = line();
        if (type == '$') {
            int length = Integer.parseInt(line);
            if (length >= 0) {
                in.skipNBytes(length + 2L);
            }
            return length >= 0;
        }
        if (type == '+') {
            return true;
        }
        throw new IOException("redis-server answered " + (char) type + line);
    }

    private String line() throws IOException {
        StringBuilder line = new StringBuilder();
        for (int c = in.read(); c != '\r'; c = in.read()) {
            if (c < 0) {
                throw new EOFException("redis-server closed the connection");
            }
            line.append((char) c);
        }
        in.skipNBytes(1);
        return line.toString();
    }

    @Override
    public void close() throws IOException, InterruptedException {
        socket.close();
        server.close();
    }
}
