package io.mpreg.cli.terminal;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Pipe;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** An output that keeps its last write error, which a {@code PrintStream} would swallow. */
final class CheckedOutput extends FilterOutputStream {
    private volatile @Nullable IOException failure;

    CheckedOutput(OutputStream out) {
        super(out);
    }

    @Override
    public void write(int b) throws IOException {
        write(new byte[] {(byte) b}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int from, int count) throws IOException {
        try {
            out.write(bytes, from, count);
            out.flush();
        } catch (IOException e) {
            failure = e;
            throw e;
        }
    }

    /** Returns why output was lost. A reader that has had enough, as {@code head}, is no loss. */
    Optional<String> loss() {
        return Optional.ofNullable(failure)
                .map(error -> String.valueOf(error.getMessage()))
                .filter(message -> !isBrokenPipe(message));
    }

    /* Java gives only the system's text for the error, which is in the user's language. */
    private static boolean isBrokenPipe(String message) {
        try {
            Pipe pipe = Pipe.open();
            try (Pipe.SinkChannel sink = pipe.sink()) {
                pipe.source().close();
                sink.write(ByteBuffer.allocate(1));
            }
        } catch (IOException brokenPipe) {
            if (message.equals(brokenPipe.getMessage())) {
                return true;
            }
        }
        // Windows has other texts for its own pipes than for those of Java.
        return message.toLowerCase(Locale.ROOT).contains("pipe");
    }
}
