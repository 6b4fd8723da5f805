package io.mpreg.engine.node;

import static io.mpreg.engine.node.ThreadedNode.expect;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.mpreg.api.MpregAccessException;
import io.mpreg.api.MpregClient;
import io.mpreg.api.Payload;
import io.mpreg.api.Ulid;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.queue.SendStrategy;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.api.transaction.DeferredOperations;
import io.mpreg.api.transaction.TransactionClient;
import io.mpreg.api.transaction.TransactionWork;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.gate.RoleNames;
import io.mpreg.engine.session.DetachedCaller;
import io.mpreg.engine.session.OperationTable;
import io.mpreg.engine.session.Sessions;
import io.mpreg.engine.session.spi.Dialect;
import io.mpreg.engine.transport.spi.Channel;
import io.mpreg.wire.bin.BinaryWriter;
import io.mpreg.wire.bin.CallCodec;
import io.mpreg.wire.bin.PublishCodec;
import io.mpreg.wire.bin.QueueCodec;
import io.mpreg.wire.json.Json;
import io.mpreg.wire.queue.QueueForms;
import io.mpreg.wire.transaction.EarlyDeclaration;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rules hold on every way to a topic, queue, function or region. */
@Tag("slow")
class PermissionRulesTest {
    private static final String SECRET = "deny all on secret.# to everyone except user:root";

    @TempDir Path data;
    private ThreadedNode node;

    private WirePeer start(String... lines) {
        node = ThreadedNode.secured(data, lines);
        return node.connect("ann");
    }

    private WirePeer root() {
        return node.connect("root", "mpreg-admin");
    }

    @AfterEach
    void close() {
        node.close();
    }

    @Test
    void aSubscriptionMustBeCoveredAndOverlapNoDenial() {
        expect(
                start(
                        "allow subscribe on a.b.*, c.# to role:client",
                        "deny subscribe on c.x, mpreg.# to user:ANN"),
"""
ok subscribe 'patterns':['a.b.*','a.b.c','c.y.#']
1403 subscribe 'patterns':['a.#']
1403 subscribe 'patterns':['a.b.c','a.b.#']
1403 subscribe 'patterns':['c.*']
1403 latest 'pattern':'#'
ok publish 'topic':'anything'
""");
        expect(node.connect("ann", "mpreg-viewer"), "ok subscribe 'patterns':['*.y']");
    }

    @Test
    void aDenialClosesEveryDirectAndIndirectWay() {
        WirePeer ann = start(SECRET);
        expect(
                root(),
"""
ok queue.create 'queue':'secret.q'
ok queue.bind 'queue':'secret.q','patterns':['open.in']
ok queue.create 'queue':'topic-queue-secret.%23'
ok cache.put 'region':'secret.r','key':'k','value':1,'correlationId':'c'
ok queue.send 'queue':'secret.q','correlationId':'c'
ok publish 'topic':'secret.t','correlationId':'c'
ok rpc.register 'function':'secret.f'
""");
        for (String op :
                List.of(
                        "create",
                        "configure",
                        "delete",
                        "purge",
                        "pause",
                        "resume",
                        "info",
                        "unbind",
                        "send",
                        "consume",
                        "browse",
                        "dlq.list",
                        "dlq.redrive",
                        "dlq.purge",
                        "read",
                        "seek",
                        "deleteGroup")) {
            assertThat(ann.error(1403, "queue." + op, "'queue':'secret.q','from':'FIRST'"))
                    .containsEntry("rule", "r0");
        }
        for (String op :
                List.of(
                        "region",
                        "region.remove",
                        "put",
                        "get",
                        "remove",
                        "invalidate",
                        "atomic",
                        "structure",
                        "scan",
                        "clear",
                        "warm",
                        "check",
                        "stats")) {
            ann.error(
                    1403,
                    "cache." + op,
                    "'region':'secret.r','key':'k','type':'COUNTER','operation':'increment'");
        }
        for (String op : List.of("rpc.call", "rpc.submit", "rpc.explain")) {
            ann.error(
                    1403,
                    op,
                    "'commands':[{'name':'a','function':'mpreg.node'},{'name':'b','function':'secret.f'}]");
            ann.error(
                    1403,
                    op,
                    "'commands':[{'name':'a','function':'mpreg.echo','args':[{'$event':'secret.t'}]}]");
        }
        expect(
                ann,
"""
1403 publish 'topic':'secret.t'
1403 publish 'topic':'secret.t','guarantee':'AT_LEAST_ONCE'
1403 subscribe 'patterns':['#'],'durable':'d','backlogSeconds':60
ok queue.create 'queue':'mine'
1403 queue.bind 'queue':'mine','patterns':['*.t']
1403 queue.dlq.redrive 'queue':'mine','to':'secret.q'
1403 queue.sendVia 'topic':'secret.t'
1403 queue.sendVia 'topic':'open.in'
1403 queue.consume 'queue':'topic-queue-secret.%23'
1403 rpc.register 'function':'secret.g'
1403 rpc.register 'function':'f','topics':['secret.t']
1403 rpc.register 'function':'f','topics':['t'],'publishTo':'secret.t'
1403 cache.invalidate 'region':'mine','dependency':'secret.r:k'
1403 cache.invalidate 'region':'secret.r','tag':'t'
1403 route.explain 'topic':'secret.t'
""");
        for (String op : List.of("queue.list", "rpc.list", "cluster.catalog", "monitor.timeline")) {
            assertThat(root().ok(op, "'correlationId':'c'"))
                    .asString()
                    .containsPattern("secret\\.[qrtf]");
            assertThat(ann.ok(op, "'correlationId':'c'"))
                    .asString()
                    .doesNotContainPattern("secret\\.[qrtf]");
        }
    }

    @Test
    void compactRequestsPassTheSameGate() {
        start(SECRET);
        Channel silent =
                new Channel() {
                    @Override
                    public void send(byte[] frame, Sent sent) {
                        sent.sent();
                    }

                    @Override
                    public void close(int code, String reason) {}
                };
        BinaryWriter out = new BinaryWriter();
        PublishCodec.publish(out, 1, Publication.on("secret.t").payload(Payload.NULL));
        QueueCodec.send(
                out,
                2,
                new QueueCodec.Addressed("secret.q", QueueMessage.of(Payload.NULL), Payload.NULL));
        CallCodec.call(
                out,
                3,
                new CallCodec.Call(
                        CallCodec.COMMAND,
                        "secret.f",
                        List.of(),
                        Map.of(),
                        Optional.empty(),
                        Optional.empty()));
        node.node
                .sessions()
                .open(ThreadedNode.user("ann"), silent, Dialect.BINARY)
                .frame(out.toBytes());
        for (String action : List.of("publish", "send", "call")) {
            assertThat(node.metric("security.denied." + action)).isEqualTo(1L);
        }
    }

    @Test
    void applicationsInTheServerAreSubjectToRules() {
        start("security.default=deny", "allow publish, cache-write on shop.# to application:shop");
        MpregClient shop = node.application("shop");
        shop.topics().publish("shop.a", 1);
        shop.cache("shop").put("k", 1);
        List<Runnable> denied =
                List.of(
                        () -> node.application("other").topics().publish("shop.a", 1),
                        () -> shop.topics().publish("b", 1),
                        () -> shop.cache("shop").get("k"),
                        () -> shop.rpc().call("mpreg.node"),
                        () -> shop.queues().send("q", 1),
                        () -> shop.monitor().health(),
                        () -> shop.monitor().metrics(),
                        () -> shop.monitor().timelineOf("x"),
                        () -> shop.routing().remove("p"));
        denied.forEach(
                operation ->
                        assertThatThrownBy(operation::run)
                                .isInstanceOf(MpregAccessException.class));
        List<String> bridged = new CopyOnWriteArrayList<>();
        node.node
                .connect("shop", frame -> bridged.add(new String(frame, StandardCharsets.UTF_8)))
                .accept(Json.write(Map.of("op", "publish", "id", "1", "topic", "b")));
        assertThat(bridged).asString().contains("MPREG-1403", "application 'shop'");
        expect(root(), "ok publish 'topic':'b'");
    }

    @Test
    void theQueueOfAFunctionIsDeclaredWithTheRightsOfItsProvider() {
        start(SECRET);
        MpregClient shop = node.application("shop");
        FunctionSpec open = FunctionSpec.named("tax").topics("orders.*");
        for (FunctionSpec denied :
                List.of(
                        FunctionSpec.named("secret.f").topics("orders.*"),
                        FunctionSpec.named("mpreg.f").topics("orders.*"),
                        open.topics("secret.t"),
                        open.publishTo("secret.t"))) {
            assertThatThrownBy(() -> declare(shop, denied))
                    .isInstanceOf(MpregAccessException.class);
        }
        assertThat(shop.queues().list()).noneMatch(queue -> queue.contains("function"));

        declare(shop, open);
        assertThat(shop.queues().list()).anyMatch(queue -> queue.endsWith("function.tax"));
    }

    private static void declare(MpregClient client, FunctionSpec function) {
        DeferredOperations ids = new DeferredOperations(Codecs.plain(), Clock.systemUTC());
        DeferredOperation operation = EarlyDeclaration.of(function).toOperation(ids.nextId());
        client.transactions()
                .execute(ids.nextId(), new TransactionWork(List.of(operation), List.of()));
    }

    @Test
    void aStreamIsReadLikeAQueueAndItsGroupsAreMovedByItsOwner() {
        expect(
                start("allow browse on other to user:bob"),
                """
                ok queue.create 'queue':'s','retainMs':60000
                ok queue.seek 'queue':'s','group':'g','from':'FIRST'
                """);
        expect(
                node.connect("bob"),
                """
                ok queue.consume 'queue':'s','group':'own','from':'FIRST'
                1403 queue.read 'queue':'s','from':'FIRST'
                1403 queue.seek 'queue':'s','group':'own','from':'NEXT'
                1403 queue.deleteGroup 'queue':'s','group':'g'
                """);
        expect(
                node.connect("vera", "mpreg-viewer"),
                """
                ok queue.read 'queue':'s','from':'FIRST'
                1403 queue.consume 'queue':'s','from':'FIRST'
                1403 queue.seek 'queue':'s','group':'g','from':'NEXT'
                """);
        expect(
                node.connect("otto", "mpreg-operator"),
                """
                ok queue.seek 'queue':'s','group':'own','from':'NEXT'
                ok queue.deleteGroup 'queue':'s','group':'g'
                """);
    }

    @Test
    void aViewerOnlyLooks() {
        expect(
                start(),
"""
ok queue.send 'queue':'q'
ok cache.structure 'region':'r','key':'k','type':'COUNTER','operation':'increment'
ok monitor.metrics
1403 session.list
1403 security.rules
""");
        expect(
                node.connect("vera", "mpreg-viewer"),
"""
ok subscribe 'patterns':['#']
ok queue.browse 'queue':'q'
ok cache.structure 'region':'r','key':'k','type':'COUNTER','operation':'get'
ok session.list
1403 cache.structure 'region':'r','key':'k','type':'COUNTER','operation':'reset'
1403 cache.apply 'region':'r','key':'k','action':'REMOVE'
1403 cache.touch 'region':'r','key':'k','ttlMs':1
1403 cache.check 'region':'r','repair':true
1403 subscribe 'patterns':['#'],'group':'workers'
1403 publish 'topic':'t'
1403 queue.consume 'queue':'q'
1403 queue.create 'queue':'new'
1403 session.end 'user':'ann'
""");
    }

    @Test
    void payloadsOfEventsNeedTheRightToReadTheirSource() {
        WirePeer ann =
                start(
                        SECRET,
                        "allow browse, cache-read on open to user:ann",
                        "deny call on mpreg.echos to role:viewer");
        WirePeer vera = node.connect("vera", "mpreg-viewer");
        List<WirePeer> readers = List.of(ann, vera);
        readers.forEach(
                reader ->
                        reader.ok(
                                "subscribe",
                                "'patterns':['mpreg.queue.#','mpreg.cache.events.*.put','mpreg.rpc.command.*.completed']"));
        for (String name : List.of("open", "secret.x")) {
            for (String op : List.of("queue.send", "cache.put")) {
                root().ok(
                                op,
                                "'queue':'%s','region':'%s','key':'k','payload':'DATA','value':'DATA'",
                                name,
                                name);
                if (op.equals("cache.put") && name.equals("secret.x")) {
                    // This event is withheld; otherwise it would be read in place of the next one.
                    continue;
                }
                readers.forEach(
                        reader ->
                                assertThat(seesData(reader))
                                        .as("%s %s", op, name)
                                        .isEqualTo(name.equals("open")));
            }
        }
        for (String function : List.of("echo", "echos")) {
            root().ok(
                            "rpc.call",
                            "'progress':true,'commands':[{'name':'a','function':'mpreg.%s','args':['DATA']}]",
                            function);
            assertThat(seesData(ann)).isFalse();
            assertThat(seesData(vera)).isEqualTo(function.equals("echo"));
        }
    }

    private static boolean seesData(WirePeer reader) {
        return reader.push("message").toString().contains("DATA");
    }

    @Test
    void aDurableNameDeliversNothingThatANewRuleDenies() {
        start().ok("subscribe", "'patterns':['#'],'durable':'d','persistent':true");
        node.close();
        WirePeer ann = start(SECRET);
        root().ok("publish", "'topic':'secret.t','guarantee':'AT_LEAST_ONCE'");
        root().ok("publish", "'topic':'open','guarantee':'AT_LEAST_ONCE'");
        ann.ok("subscribe", "'patterns':['open'],'durable':'d','persistent':true");
        ann.push("message", "'topic':'open'");
    }

    @Test
    void aPublicPageUsesWhatIsListedAndNothingElse() {
        WirePeer page =
                start(
                        "security.public-page.members=user:ann",
                        "security.public-page.subscribe=prices.*",
                        "security.public-page.call=mpreg.node",
                        "security.public-page.rate=200",
                        "allow all on # to everyone");
        expect(
                page,
"""
ok hello
ok subscribe 'patterns':['prices.*']
ok rpc.call 'commands':[{'name':'a','function':'mpreg.node'}]
1403 rpc.submit 'commands':[{'name':'a','function':'mpreg.node'}]
1403 rpc.call 'commands':[{'name':'a','function':'mpreg.fail'}]
1403 subscribe 'patterns':['prices.#']
1403 subscribe 'patterns':['prices.*'],'group':'g'
1403 subscribe 'patterns':['prices.*'],'durable':'d'
""");
        OperationTable.ALL
                .actions()
                .forEach(
                        (op, action) -> {
                            if (!Set.of(Action.SUBSCRIBE, Action.CALL, Action.CANCEL)
                                    .contains(action)) {
                                page.error(1403, op, "");
                            }
                        });
    }

    @Test
    void aCallWithoutASessionNeedsThePermissionOfItsRow() {
        start("security.default=deny");
        Sessions sessions = node.node.sessions();

        DetachedCaller nobody = sessions.detached(ThreadedNode.user("nobody"));
        DetachedCaller root = sessions.detached(ThreadedNode.user("root", RoleNames.ADMIN));

        assertThatThrownBy(() -> nobody.perform(QueueForms.LIST.name(), () -> "done"))
                .isInstanceOf(MpregAccessException.class);
        assertThat(root.perform(QueueForms.LIST.name(), () -> "done")).isEqualTo("done");
    }

    @Test
    void denialsArePublishedWithinARateAndAllCounted() {
        WirePeer ann = start(SECRET);
        WirePeer root = root();
        root.ok("subscribe", "'patterns':['mpreg.security.denied.*']");
        node.node.gate().denials().refusedConnection("", "127.0.0.1", "no credentials");
        root.push(
                "message",
                "'topic':'mpreg.security.denied.anonymous','payload':{'action':'connect'}");
        for (int i = 0; i < 30; i++) {
            ann.error(1403, "publish", "'topic':'secret.t'");
        }
        root.push(
                "message",
                "'topic':'mpreg.security.denied.ann','payload':{'action':'publish','name':'secret.t'}");
        node.time.advance(Duration.ofSeconds(1));
        ann.error(1403, "publish", "'topic':'mpreg.t'");
        assertThat(node.metric("security.denied")).isEqualTo(32L);
        assertThat(node.metric("security.unreported")).isEqualTo(10L);
    }

    @Test
    void rulesAreReadableByProtocol() {
        start(SECRET);
        assertThat(root().ok("security.rules", ""))
                .asString()
                .contains(
                        "rule=r0, effect=deny",
                        "patterns=[secret.#], subjects=[everyone], except=[user:root]",
                        "queue.purge=administer");
    }

    @Test
    void deferredOperationsNeedTheirActionsAndTransactionsHaveOwners() {
        WirePeer ann = start(SECRET);
        root().ok("queue.create", "'queue':'secret.q'");
        root().ok("queue.bind", "'queue':'secret.q','patterns':['open.in']");
        TransactionClient shop = node.application("shop").transactions();
        DeferredOperations make = new DeferredOperations(Codecs.plain(), Clock.systemUTC());
        List<DeferredOperation> denied =
                List.of(
                        make.publish(Publication.on("secret.t")),
                        make.send("secret.q", QueueMessage.of(1)),
                        make.sendVia("secret.t", QueueMessage.of(1), SendStrategy.FANOUT_ALL),
                        make.sendVia("open.in", QueueMessage.of(1), SendStrategy.FANOUT_ALL),
                        make.invalidate("secret.r", DeferredOperation.Scope.TAG, "t"),
                        make.call(RpcRequest.of(Command.of("a", "secret.f"))));
        for (DeferredOperation operation : denied) {
            assertThatThrownBy(
                            () -> shop.prepare(make.nextId(), List.of(operation)), "%s", operation)
                    .isInstanceOf(MpregAccessException.class);
        }
        assertThat(shop.deliver(denied).values())
                .hasSameSizeAs(denied)
                .hasOnlyElementsOfType(MpregAccessException.class);
        Ulid id = make.nextId();
        shop.prepare(id, List.of(make.send("q", QueueMessage.of(1))));
        for (String op : List.of("get", "commit", "rollback")) {
            ann.error(1403, "transaction." + op, "'transaction':'%s'", id);
        }
        root().ok("transaction.rollback", "'transaction':'%s'", id);
    }
}
