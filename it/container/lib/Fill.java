import io.mpreg.api.queue.QueueMessage;
import io.mpreg.client.MpregClients;
import io.mpreg.client.RemoteOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;

/** A sender of messages of 1 KiB, as the user {@code client}: URL PASSWORD_FILE QUEUE COUNT. */
final class Fill {
    private static final int IN_FLIGHT = 500;

    public static void main(String[] args) throws IOException {
        String password = Files.readString(Path.of(args[1]));
        String payload = "x".repeat(1022);
        try (var mpreg = MpregClients.connect(RemoteOptions.to(args[0]).basic("client", password))) {
            Queue<CompletableFuture<?>> sends = new ArrayDeque<>();
            for (int left = Integer.parseInt(args[3]); left > 0; left--) {
                var send = mpreg.queues().sendAsync(args[2], QueueMessage.of(payload));
                sends.add(send.toCompletableFuture());
                if (sends.size() == IN_FLIGHT) {
                    sends.remove().join();
                }
            }
            sends.forEach(CompletableFuture::join);
        }
    }
}
