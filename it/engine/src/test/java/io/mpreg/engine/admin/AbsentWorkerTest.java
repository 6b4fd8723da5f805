package io.mpreg.engine.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.codec.ApplicationCodec;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.codec.ValueCodec;
import io.mpreg.api.edition.Edition;
import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.spi.ApplicationDeclarer;
import io.mpreg.engine.gate.Caller;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The group w of a worker that comes and goes, beside the group of an application that stays. */
class AbsentWorkerTest extends WorkerSteps {
    private static final String WORKER = "'group':'w','max':100";
    private static final String GROUP = " {'queue':'q','group':'w'}";
    private static final int DEPTH = 5;

    private ApplicationDeclarer shop;

    private void startShop() {
        startWith("{'maxDepth':" + DEPTH + "}");
        nodes.client(at)
                .queues()
                .consume(ConsumerSpec.of("q").group("shop").autoAck(true), Long.class, one -> {});
        ValueCodec codec =
                Codecs.inEdition(new ApplicationCodec.Unbound(Codecs.plain()), Edition.of("0.6"));
        shop = (ApplicationDeclarer) nodes.node(at).client("test", codec).schedules();
    }

    private void passHours(int hours) {
        pass(70_000);
        nodes.network().time().skip(Duration.ofHours(hours));
        pass(40_000);
    }

    /** Sends messages, and returns the number of those that are refused. */
    private long refusedOf(int messages) {
        return IntStream.range(0, messages)
                .filter(
                        n -> {
                            send("POST /queues/q/messages {'payload':" + n + "}");
                            pass(10);
                            return last.status() == 429;
                        })
                .count();
    }

    private List<Object> drain() {
        List<RestObject> messages = receive(WORKER);
        messages.forEach(one -> ack(200, one));
        return payloads(messages);
    }

    private List<String> alerts(String type) {
        pass(30_000);
        return get("/alerts").rows("items").stream()
                .filter(alert -> alert.text("alert").equals(type))
                .map(alert -> alert.text("message"))
                .toList();
    }

    private void orphanTheGroup() {
        nodes.client(at)
                .queues()
                .consume(ConsumerSpec.of("q").group("w"), Long.class, one -> {})
                .close();
        shop.declareReceivers("shop", List.of("group q shop", "group q w"));
        pass(10_000);
        shop.declareReceivers("shop", List.of("group q shop"));
        assertThat(alerts("orphan")).hasSize(1);
    }

    @Test
    void aWorkerThatDeclaresGetsMondaysMessages() {
        startShop();
        receive(WORKER + ",'declare':true");

        passHours(13);
        assertThat(alerts("expiring")).isEmpty();
        passHours(50);

        assertThat(refusedOf(DEPTH + 1)).isEqualTo(1);
        assertThat(drain()).hasSize(DEPTH);
    }

    @Test
    void anUndeclaredGroupIsAnnouncedAndThenDeleted() {
        startShop();
        IntStream.range(0, 30).forEach(n -> receive("'group':'peek" + n + "'"));

        passHours(11);
        assertThat(alerts("expiring")).isEmpty();
        passHours(2);
        assertThat(alerts("expiring"))
                .singleElement()
                .asString()
                .contains("'peek0'", "27 more", "mpreg receiver declare q --group");
        passHours(12);

        assertThat(alerts("expiring")).isEmpty();
        assertThat(refusedOf(DEPTH + 1)).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ",'declare':true"})
    void aWorkerWhoseGroupHasExpiredIsToldOnce(String option) {
        startShop();
        assertThat(send(200, RECEIVE + "{" + WORKER + "}")).doesNotContainKey("truncated");
        passHours(25);
        refusedOf(1);

        assertThat(send(200, RECEIVE + "{" + WORKER + option + "}"))
                .containsEntry("messages", List.of())
                .containsEntry("truncated", true);
        assertThat(send(200, RECEIVE + "{" + WORKER + "}")).doesNotContainKey("truncated");
        passHours(1);
        assertThat(send(200, RECEIVE + "{" + WORKER + "}")).doesNotContainKey("truncated");
    }

    @Test
    void aPollDoesNotAdoptAnOrphan() {
        startShop();
        orphanTheGroup();
        refusedOf(DEPTH + 1);
        pass(6_000);

        assertThat(drain()).hasSize(DEPTH);
        pass(5_000);

        assertThat(refusedOf(4 * DEPTH)).isZero();
        assertThat(alerts("orphan")).singleElement().asString().contains("room is 16.");
    }

    @Test
    void aWorkerThatKeepsReadingAnOrphanMissesNothingAlsoInAPause() {
        startShop();
        orphanTheGroup();
        for (int i = 0; i < 8; i++) {
            receive(WORKER + ",'waitMs':10000");
        }
        assertThat(refusedOf(DEPTH + 1)).isEqualTo(1);

        pass(120_000);

        assertThat(refusedOf(1)).isEqualTo(1);
        assertThat(alerts("orphan")).singleElement().asString().contains("receiver declare q");
        pass(240_000);
        assertThat(refusedOf(1)).isZero();
    }

    @Test
    void aDeclarationAdoptsAnOrphanAndOutlastsDeploymentsUntilItsUserRemovesIt() {
        Caller ann = user("ann", "mpreg-client");
        startShop();
        orphanTheGroup();

        List<Object> removed = new ArrayList<>();
        as(CLIENT, () -> send(200, "POST /declarations" + GROUP));
        shop.declareReceivers("shop", List.of("group q shop", "group q w"));
        pass(10_000);
        shop.declareReceivers("shop", List.of("group q shop"));
        as(ann, () -> removed.add(send(200, "POST /declarations/remove" + GROUP).get("removed")));
        passHours(1);
        assertThat(alerts("orphan")).isEmpty();

        as(
                CLIENT,
                () -> removed.add(send(200, "POST /declarations/remove" + GROUP).get("removed")));
        assertThat(removed).containsExactly(false, true);
        assertThat(alerts("orphan")).hasSize(1);
    }

    @Test
    void onlyItsOwnerOrAnOperatorDeclaresAFunction() {
        keys.put("mpreg.transport.secured", "true");
        startWith("");
        nodes.client(at).rpc().register(FunctionSpec.named("f").topics("t"), call -> 1);
        pass(1_000);
        String queue = "POST /declarations {'queue':'mpreg.durable.function.f'}";

        as(CLIENT, () -> send(403, "POST /declarations {'function':'f'}"));
        as(CLIENT, () -> send(403, queue));
        send(200, queue);
    }

    private void as(Caller user, Runnable requests) {
        caller = user;
        requests.run();
        caller = OPERATOR;
    }

    @Test
    void aWrongDeclarationIsRefused() {
        startShop();

        send(404, "POST /declarations {'queue':'none'}");
        send(404, "POST /declarations {'durable':'none'}");
        send(404, "POST /declarations {'function':'none'}");
        send(400, "POST /declarations {}");
        send(400, "POST /declarations {'queue':'q','function':'f'}");
        send(400, "POST /declarations {'durable':'n','group':'w'}");
    }
}
