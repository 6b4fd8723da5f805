package io.mpreg.faults.ledger;

import io.mpreg.api.MpregClient;
import io.mpreg.bench.Await;
import io.mpreg.bench.server.BuildTree;
import io.mpreg.bench.server.Servers;
import io.mpreg.client.MpregClients;
import io.mpreg.client.RemoteMpregClient;
import io.mpreg.client.RemoteOptions;
import io.mpreg.faults.rig.Fault;
import io.mpreg.faults.rig.Rig;
import io.mpreg.faults.rig.RigNode;
import io.mpreg.ledger.Site;
import io.mpreg.ledger.Version;
import io.mpreg.ledger.app.Entry;
import io.mpreg.ledger.app.ProcessDesk;
import io.mpreg.ledger.app.Saga;
import io.mpreg.wire.Fields;
import io.mpreg.wire.json.Json;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The ledger on the servers of a rig. */
final class ServerSite implements Site, AutoCloseable {

    /** A strike comes within this time of the load's start. */
    private static final int STRIKE_MS = 500;

    /** The time in which the alerts about a node end after its return. */
    private static final Duration OLD_ALERTS = Duration.ofSeconds(20);

    private static final String UNROUTABLE = "unroutable";

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final Rig rig;
    private final LedgerArchive archive;
    private final Duration weekend;
    private final Random random;
    private final Consumer<String> progress;
    private @Nullable RemoteMpregClient client;
    private int deployment;

    ServerSite(
            Rig rig,
            LedgerArchive archive,
            Duration weekend,
            long seed,
            Consumer<String> progress) {
        this.rig = rig;
        this.archive = archive;
        this.weekend = weekend;
        this.random = new Random(seed);
        this.progress = progress;
    }

    /** Starts the servers that do not run, and waits for the application on all. */
    void makeWhole() throws IOException, InterruptedException {
        rig.makeWhole();
        for (RigNode node : rig.nodes()) {
            Await.cleared(() -> obstacle(node));
        }
    }

    private Optional<String> obstacle(RigNode node) {
        try {
            String running = ask(node, "deployment");
            return running.equals(Integer.toString(deployment))
                    ? Optional.empty()
                    : Optional.of(node + " runs deployment " + running);
        } catch (IOException e) {
            return Optional.of(e.toString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.of(e.toString());
        }
    }

    private String ask(RigNode node, String path) throws IOException, InterruptedException {
        HttpRequest request =
                HttpRequest.newBuilder(URI.create(node.spec().http() + "/ledger/" + path))
                        .timeout(promptly())
                        .POST(HttpRequest.BodyPublishers.noBody())
                        .build();
        HttpResponse<String> response = http.send(request, HttpResponse.BodyHandlers.ofString());
        if (response.statusCode() != 200) {
            throw new IOException(
                    "%s answers %s with %d: %s"
                            .formatted(node, path, response.statusCode(), response.body()));
        }
        return response.body();
    }

    @Override
    public int nodes() {
        return rig.nodes().size();
    }

    @Override
    public String edition() {
        return archive.edition();
    }

    @Override
    public boolean hasOldNodes() {
        return rig.hasOutdatedNodes();
    }

    @Override
    public boolean hasFailover() {
        return rig.plan().replicas() > 1;
    }

    @Override
    public void post(int node, Entry entry) throws IOException, InterruptedException {
        desk(node, "post?id=" + entry.id());
    }

    @Override
    public void start(int node, Saga saga) throws IOException, InterruptedException {
        desk(node, "start?id=" + saga.id());
    }

    @Override
    public void startAndPost(int node, Saga saga, List<Entry> entries)
            throws IOException, InterruptedException {
        desk(
                node,
                "start-and-post?id="
                        + saga.id()
                        + entries.stream()
                                .map(entry -> "&entry=" + entry.id())
                                .collect(Collectors.joining()));
    }

    @Override
    public void sendNumbers(int node, int limit) throws IOException, InterruptedException {
        desk(node, "send-numbers?id=" + limit);
    }

    @Override
    public void cancelAndApprove(int node, Saga saga) throws IOException, InterruptedException {
        desk(node, "cancel-and-approve?id=" + saga.id());
    }

    @Override
    public void cancelAndRollBack(int node, Saga saga) throws IOException, InterruptedException {
        desk(node, "cancel-and-roll-back?id=" + saga.id());
    }

    @Override
    public void approve(int node, Saga saga) throws IOException, InterruptedException {
        desk(node, "approve?id=" + saga.id());
    }

    @Override
    public boolean give(int node, ProcessDesk.Order order, long process, int stage)
            throws IOException, InterruptedException {
        String path = "processes?order=%s&id=%s&stage=%s".formatted(order, process, stage);
        return Boolean.parseBoolean(ask(rig.nodes().get(node), path));
    }

    private void desk(int node, String request) throws IOException, InterruptedException {
        ask(rig.nodes().get(node), "desk/" + request);
    }

    @Override
    public Instant now() {
        return Instant.now();
    }

    @Override
    public MpregClient client() {
        if (client == null) {
            client =
                    MpregClients.connect(
                            RemoteOptions.to(rig.nodes().get(0).spec().webSocket())
                                    .application("branch-office"));
        }
        return client;
    }

    @Override
    public Fields rest(String method, String path) throws IOException, InterruptedException {
        URI uri = URI.create(rig.nodes().getFirst().spec().http() + "/mpreg/api/v1" + path);
        HttpResponse<byte[]> response =
                http.send(
                        HttpRequest.newBuilder(uri)
                                .timeout(Duration.ofMinutes(1))
                                .method(method, HttpRequest.BodyPublishers.noBody())
                                .build(),
                        HttpResponse.BodyHandlers.ofByteArray());
        if (response.statusCode() != 200) {
            throw new IOException(uri + ": " + new String(response.body(), StandardCharsets.UTF_8));
        }
        return Fields.of(Json.message(response.body()));
    }

    @Override
    public void pass(Duration time) throws InterruptedException {
        TimeUnit.MILLISECONDS.sleep(time.toMillis());
    }

    @Override
    public Duration promptly() {
        return Duration.ofMinutes(2);
    }

    /* The target is 10 s, but the servers of a check share their processors. */
    @Override
    public Duration takeoverLimit() {
        return Duration.ofSeconds(30);
    }

    @Override
    public int databaseDelays() {
        return rig.databaseDelays();
    }

    @Override
    public void passWeekend() throws InterruptedException {
        pass(weekend);
    }

    @Override
    public void strikeAmid(Action load, Action strike) throws Exception {
        FutureTask<Boolean> work =
                new FutureTask<>(
                        () -> {
                            load.run();
                            return true;
                        });
        new Thread(work, "ledger-load").start();
        TimeUnit.MILLISECONDS.sleep(random.nextInt(STRIKE_MS));
        strike.run();
        work.get();
    }

    /* A replicated queue takes no row from a node that reaches no other. */
    @Override
    public void detain(int node) {
        rig.partition(List.of(rig.nodes().get(node)));
    }

    private void endDetention() {
        rig.partition(List.of());
    }

    @Override
    public void kill(int node) throws IOException, InterruptedException {
        strike(Fault.KILL, node);
        endDetention();
    }

    @Override
    public void restart(int node) throws IOException, InterruptedException {
        makeWhole();
    }

    @Override
    public boolean isServing(int node) {
        return rig.nodes().get(node).probe().obstacle(Set.of()).isEmpty();
    }

    @Override
    public void pause(int node) throws IOException, InterruptedException {
        strike(Fault.PAUSE, node);
    }

    @Override
    public void cut(int node) throws IOException, InterruptedException {
        strike(Fault.CUT, node);
    }

    @Override
    public void vanish(int node) throws IOException, InterruptedException {
        disconnect();
        rig.vanish(rig.nodes().get(node));
    }

    @Override
    public void endSessions() throws IOException {
        rig.endSessions();
    }

    @Override
    public void isolate(int node) {
        disconnect();
        rig.cutDatabase(rig.nodes().get(node));
    }

    @Override
    public void blind(int node) {
        rig.cutDatabase(rig.nodes().get(node));
        endDetention();
    }

    @Override
    public void awaitTakeover() throws IOException, InterruptedException {
        if (rig.plan().hasWitness()) {
            rig.awaitTakeover();
        }
    }

    @Override
    public boolean isCalledHealthy(int node) throws IOException, InterruptedException {
        // The signals for cancelled sagas are dead letters, whose alert would hide a missing one.
        if (client().queues().info(UNROUTABLE).isPresent()) {
            client().queues().purgeDeadLetters(UNROUTABLE);
        }
        Instant end = now().plus(OLD_ALERTS);
        while (true) {
            Process check =
                    new ProcessBuilder(
                                    new BuildTree(archive.root()).commandLine().toString(),
                                    "check",
                                    "--on",
                                    rig.nodes().get(node).spec().http())
                            .redirectErrorStream(true)
                            .start();
            String output =
                    new String(check.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            boolean healthy = check.waitFor() == 0;
            if (healthy || now().isAfter(end)) {
                progress.accept("mpreg check says: " + output.strip());
                return healthy;
            }
            pass(OLD_ALERTS.dividedBy(4));
        }
    }

    @Override
    public void upgrade(int node) throws IOException, InterruptedException {
        disconnect();
        RigNode server = rig.nodes().get(node);
        rig.upgrade(server);
        makeWhole();
        progress.accept(
                "the releases are "
                        + server.ask("cluster.members", Map.of()).objects("members").stream()
                                .map(member -> member.text("node") + " " + member.text("version"))
                                .sorted()
                                .toList());
    }

    @Override
    public void heal() throws IOException, InterruptedException {
        makeWhole();
    }

    @Override
    public void deploy(Version version) throws IOException, InterruptedException {
        Path war = archive.pack(version, ++deployment);
        for (RigNode node : rig.nodes()) {
            new Servers(archive.root()).replaceApplication(node.spec(), war);
        }
        makeWhole();
    }

    private void strike(Fault fault, int node) throws IOException, InterruptedException {
        disconnect();
        rig.strike(fault, rig.nodes().get(node));
    }

    private void disconnect() {
        if (client != null) {
            client.close();
            client = null;
        }
    }

    @Override
    public void close() {
        disconnect();
    }
}
