package io.mpreg.bench.backup;

import io.mpreg.api.queue.Consumer;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.bench.Options;
import io.mpreg.bench.Workload;
import io.mpreg.bench.report.Lines;
import io.mpreg.bench.report.Series;
import io.mpreg.bench.server.Diagnostics;
import io.mpreg.client.MpregClients;
import io.mpreg.client.RemoteMpregClient;
import io.mpreg.client.RemoteOptions;
import io.mpreg.faults.rig.Rig;
import io.mpreg.faults.rig.RigNode;
import io.mpreg.faults.rig.RigPlan;
import io.mpreg.wire.Fields;
import io.mpreg.wire.json.Json;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Measures the backup of a deep queue beside a copy of its files. Then it backs the servers up
 * under load, wipes them, and checks the restore on one new node and on as many as before.
 */
public final class BackupWorkload implements Workload {
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private static final double MIB = 1 << 20;
    private static final int PART_BYTES = 4 << 20;

    private final Path root;

    public BackupWorkload(Path root) {
        this.root = root;
    }

    /** The numbers that were confirmed and unacknowledged throughout a backup. */
    private record Kept(NumberedLoad load, long from, long to) {}

    @Override
    public void measure(Options options, Lines lines) throws Exception {
        int messages = options.number("messages", options.quick() ? 20_000 : 1_000_000);
        int bytes = options.number("bytes", 1_024);
        int rounds = options.number("rounds", options.quick() ? 1 : 5);
        RigPlan plan = RigPlan.of("backup", options);
        Map<String, Object> settings =
                Map.of(
                        "on",
                        plan.on(),
                        "nodes",
                        plan.nodes(),
                        "messages",
                        messages,
                        "bytes",
                        bytes);
        Path file =
                Files.createTempFile(
                        Files.createDirectories(root.resolve("it/bench/target")),
                        "bench",
                        ".backup");
        try {
            List<Kept> kept;
            try (Rig rig = new Rig(root, plan)) {
                rig.makeWhole();
                try (RemoteMpregClient sending = connect(rig.nodes().get(0))) {
                    NumberedLoad deep = fill(sending, "deep", 1, messages, bytes);
                    atRest(rig.nodes().get(0), file, rounds, lines, settings);
                    NumberedLoad replicated =
                            fill(
                                    sending,
                                    "replicated",
                                    plan.replicas(),
                                    Math.max(2_000, messages / 20),
                                    bytes);
                    kept =
                            underLoad(
                                    rig,
                                    List.of(deep, replicated),
                                    sending,
                                    file,
                                    rounds,
                                    lines,
                                    settings);
                }
                rig.wipe(rig.nodes());
            }
            for (int nodes : new TreeSet<>(List.of(1, plan.nodes()))) {
                lines.progress("restoring on " + nodes + " new nodes");
                try (Rig rig =
                        new Rig(root, RigPlan.of("restored" + nodes, options).withNodes(nodes))) {
                    rig.makeWhole();
                    lines.result(
                            "restore_on_" + nodes + "_seconds",
                            Series.of(restore(rig.nodes().get(0), file)),
                            settings);
                    try (RemoteMpregClient client = connect(rig.nodes().get(nodes - 1))) {
                        for (Kept one : kept) {
                            one.load.check(client.queues(), one.from, one.to);
                        }
                    }
                    lines.verdict("restore-on-" + nodes, true, "every message is there, in order");
                    rig.wipe(rig.nodes());
                }
            }
        } finally {
            Files.deleteIfExists(file);
        }
    }

    private static RemoteMpregClient connect(RigNode node) {
        return MpregClients.connect(RemoteOptions.to(node.spec().webSocket()));
    }

    private static NumberedLoad fill(
            RemoteMpregClient client, String queue, int replicas, int messages, int bytes) {
        client.queues()
                .create(
                        QueueSpec.builder(queue)
                                .replicas(replicas)
                                .maxDepth(2 * messages + 10_000)
                                .build());
        NumberedLoad load = new NumberedLoad(queue, bytes);
        load.fill(client.queues(), messages);
        return load;
    }

    /* Both sides write a file and force it. */
    private static void atRest(
            RigNode owner, Path file, int rounds, Lines lines, Map<String, Object> settings)
            throws IOException, InterruptedException {
        Series backups = new Series();
        Series copies = new Series();
        List<Path> journal;
        try (Stream<Path> all = Files.walk(owner.spec().folder())) {
            journal =
                    all.filter(one -> one.toString().matches(".*/queues/\\w+\\.journal")).toList();
        }
        if (journal.isEmpty()) {
            throw new IllegalStateException("no journal below " + owner.spec().folder());
        }
        download(owner, file);
        for (int round = 0; round < rounds; round++) {
            Files.delete(file);
            long began = System.nanoTime();
            try (FileChannel out =
                    FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
                for (Path segment : journal) {
                    try (FileChannel in = FileChannel.open(segment)) {
                        while (in.position() < in.size()) {
                            in.position(
                                    in.position() + in.transferTo(in.position(), in.size(), out));
                        }
                    }
                }
                out.force(true);
            }
            copies.add(1 / seconds(began));
            Files.delete(file);
            backups.add(1 / download(owner, file));
        }
        lines.result("backups_per_second", backups, settings);
        lines.peer("copy", "backups_per_second", copies, settings);
        lines.ratio("backups_per_second", "copy", backups, copies, 0.5, settings);
        Diagnostics jvm = new Diagnostics(owner.pid());
        long before = jvm.liveHeapBytes();
        try (InputStream body = open(owner)) {
            body.skipNBytes(Files.size(file) / 4);
            lines.result(
                    "heap_growth_mib", Series.of((jvm.liveHeapBytes() - before) / MIB), settings);
            body.transferTo(OutputStream.nullOutputStream());
        }
    }

    @SuppressWarnings("try") // The consumers run for the time of the block.
    private static List<Kept> underLoad(
            Rig rig,
            List<NumberedLoad> loads,
            RemoteMpregClient sending,
            Path file,
            int rounds,
            Lines lines,
            Map<String, Object> settings)
            throws IOException, InterruptedException {
        NumberedLoad deep = loads.get(0);
        try (RemoteMpregClient consuming = connect(rig.nodes().get(0));
                Consumer measured = deep.run(consuming.queues(), sending.queues())) {
            TimeUnit.SECONDS.sleep(3L * rounds);
            Series alone = new Series();
            Series meanwhile = new Series();
            for (int round = 0; round < rounds; round++) {
                Files.delete(file);
                long began = System.nanoTime();
                long before = deep.delivered();
                TimeUnit.SECONDS.sleep(3);
                alone.add((deep.delivered() - before) / seconds(began));
                before = deep.delivered();
                double took = download(rig.nodes().get(0), file);
                meanwhile.add((deep.delivered() - before) / took);
            }
            lines.result("messages_per_second", meanwhile, settings);
            lines.peer("no-backup", "messages_per_second", alone, settings);
            lines.ratio("messages_per_second", "no-backup", meanwhile, alone, 0.7, settings);
            try (Consumer other = loads.get(1).run(consuming.queues(), sending.queues())) {
                TimeUnit.SECONDS.sleep(1);
                List<Long> confirmed = loads.stream().map(NumberedLoad::confirmed).toList();
                download(rig.next(rig.nodes().get(0)), file);
                return IntStream.range(0, loads.size())
                        .mapToObj(
                                i ->
                                        new Kept(
                                                loads.get(i),
                                                loads.get(i).delivered(),
                                                confirmed.get(i)))
                        .toList();
            }
        }
    }

    private static InputStream open(RigNode node) throws IOException, InterruptedException {
        HttpResponse<InputStream> response =
                HTTP.send(
                        request(node, "backup").build(), HttpResponse.BodyHandlers.ofInputStream());
        if (response.statusCode() != 200) {
            throw new IllegalStateException(
                    new String(response.body().readAllBytes(), StandardCharsets.UTF_8));
        }
        return response.body();
    }

    /** Saves a backup, and returns the seconds that it took. */
    private static double download(RigNode node, Path file)
            throws IOException, InterruptedException {
        long began = System.nanoTime();
        try (InputStream body = open(node);
                FileChannel out =
                        FileChannel.open(
                                file,
                                StandardOpenOption.CREATE,
                                StandardOpenOption.WRITE,
                                StandardOpenOption.TRUNCATE_EXISTING)) {
            byte[] buffer = new byte[1 << 20];
            OutputStream copy = Channels.newOutputStream(out);
            for (int count = body.readNBytes(buffer, 0, buffer.length);
                    count > 0;
                    count = body.readNBytes(buffer, 0, buffer.length)) {
                copy.write(buffer, 0, count);
            }
            out.force(true);
        }
        return seconds(began);
    }

    private static double restore(RigNode node, Path file)
            throws IOException, InterruptedException {
        long began = System.nanoTime();
        String path =
                "restores/"
                        + ask(request(node, "restores?size=" + Files.size(file))
                                        .POST(HttpRequest.BodyPublishers.noBody()))
                                .text("restore");
        try (InputStream bytes = Files.newInputStream(file)) {
            for (long offset = 0; offset < Files.size(file); offset += PART_BYTES) {
                ask(
                        request(node, path + "/parts?offset=" + offset)
                                .POST(
                                        HttpRequest.BodyPublishers.ofByteArray(
                                                bytes.readNBytes(PART_BYTES))));
            }
        }
        Fields state = ask(request(node, path + "/run").POST(HttpRequest.BodyPublishers.noBody()));
        while (state.text("phase").equals("RESTORING")) {
            TimeUnit.MILLISECONDS.sleep(100);
            state = ask(request(node, path));
        }
        if (!state.text("phase").equals("DONE")) {
            throw new IllegalStateException("the restore failed: " + state.fields());
        }
        return seconds(began);
    }

    private static HttpRequest.Builder request(RigNode node, String path) {
        return HttpRequest.newBuilder(URI.create(node.spec().http() + "/mpreg/api/v1/" + path));
    }

    private static Fields ask(HttpRequest.Builder request)
            throws IOException, InterruptedException {
        HttpResponse<byte[]> response =
                HTTP.send(request.build(), HttpResponse.BodyHandlers.ofByteArray());
        if (response.statusCode() != 200) {
            throw new IllegalStateException(new String(response.body(), StandardCharsets.UTF_8));
        }
        return Fields.of(Json.parse(response.body()));
    }

    private static double seconds(long since) {
        return (System.nanoTime() - since) / 1e9;
    }
}
