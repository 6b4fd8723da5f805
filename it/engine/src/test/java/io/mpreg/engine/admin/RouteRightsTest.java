package io.mpreg.engine.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.mpreg.api.Ulid;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.queue.QueueMessage;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.rpc.RpcRequest;
import io.mpreg.api.topic.Publication;
import io.mpreg.api.transaction.DeferredOperation;
import io.mpreg.api.transaction.DeferredOperations;
import io.mpreg.engine.gate.Caller;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** The rights and the audit of the routes that repair, back up and watch a cluster. */
@Tag("slow")
class RouteRightsTest extends RestFixture {
    private static final Caller ADA = user("ada", "mpreg-admin");
    private static final List<String> ROLES =
            List.of("public-page", "client", "viewer", "operator", "admin");

    /** The least role, the right, and a request. The queues are on another node. */
    private static final String ROUTES =
            """
            viewer | monitor on monitor.alerts | GET /applications
            viewer | monitor on monitor.alerts | GET /forgotten-commits
            viewer | monitor on monitor.alerts | GET /forgotten-commits/shop
            viewer | monitor on monitor.alerts | POST /forgotten-commits/shop/redeliver
            operator | transport on outbox.dismiss | DELETE /forgotten-commits/shop
            viewer | monitor on monitor.alerts | GET /monitors
            viewer | monitor on monitor.alerts | GET /outboxes
            viewer | monitor on monitor.alerts | GET /receivers
            operator | transport on outbox.retry | POST /outboxes/shop/retry
            operator | transport on transaction.get | GET /transactions/ID/operations
            client | all on q | GET /queues/q/why
            client | monitor on queue.list | GET /messages?filter=secret
            operator | administer on q | POST /queues/q/messages/release {'messageIds':['ID']}
            operator | administer on q | POST /queues/q/messages/retry
            operator | administer on q | POST /queues/q/messages/reject {'messageIds':['ID']}
            operator | administer on q | POST /queues/q/messages/edit {'messageId':'ID','payload':1}
            operator | browse on q | POST /queues/q/messages/edit {'messageId':'ID','payload':2}
            operator | send on q | POST /queues/q/messages/edit {'messageId':'ID','payload':3}
            operator | administer on q | POST /queues/q/messages/remove {'messageIds':['ID']}
            operator | administer on q | POST /queues/q/messages/move {'target':'spare'}
            operator | browse on q | POST /queues/q/messages/move {'target':'spare'}
            operator | send on spare | POST /queues/q/messages/move {'target':'spare'}
            operator | cancel on f | POST /workflows/w/decide {'decision':'EDIT','step':'s','args':[1]}
            operator | call on f | POST /workflows/w/decide {'decision':'EDIT','step':'s','args':[2]}
            client | consume on q | POST /queues/q/receive {'group':'workers'}
            client | consume on q | POST /declarations {'queue':'q','group':'workers'}
            client | consume on q | POST /declarations/remove {'queue':'q','group':'workers'}
            client | consume on q | POST /queues/q/ack {'receipts':[]}
            client | consume on q | POST /queues/q/reject {'receipts':[]}
            client | consume on q | POST /queues/q/extend {'receipts':[],'ms':1}
            client | call on f | POST /functions/f/call
            viewer | monitor on session.list | GET /traffic/clients
            viewer | monitor on session.list | GET /traffic/applications
            viewer | monitor on session.list | GET /traffic/users
            viewer | monitor on monitor.others | GET /traffic/topics
            viewer | monitor on security.rules | GET /rules
            viewer | monitor on security.rules | GET /restrictions
            admin | transport on security.change | PUT /rules/x {'text':'deny call on f to user:eve'}
            admin | transport on security.change | DELETE /rules/x
            admin | transport on security.change | PUT /users/eve/limit {'perSecond':1}
            admin | transport on security.change | DELETE /users/eve/limit
            admin | transport on security.change | PUT /users/eve/block
            admin | transport on security.change | DELETE /users/eve/block
            operator | browse on q | GET /backup
            operator | transport on backup.create | GET /backup
            admin | transport on backup.restore | POST /restores @
            admin | transport on backup.restore | POST /restores/x@b/parts?offset=0 @
            admin | transport on backup.restore | GET /restores/x@b
            admin | transport on backup.restore | POST /restores/x@b/run
            admin | transport on backup.restore | DELETE /restores/x@b
            viewer | monitor on security.rules | GET /definitions
            client | monitor on queue.list | POST /definitions/diff {'file':'{~queues~:{~q~:{}}}'}
            operator | administer on q | POST /definitions/import {'file':'{~queues~:{~q~:{~ttl~:~1h~}}}'}
            admin | transport on security.change | POST /definitions/import {'file':'{~permissionRules~:{~y~:~deny call on f to user:eve~}}'}
            client | monitor on monitor.metrics | GET /nodes/b/jvm
            viewer | monitor on cluster.replicas | GET /nodes/b/drain
            operator | transport on cluster.drain | POST /nodes/b/drain
            operator | transport on cluster.drain | DELETE /nodes/b/drain
            """;

    private final Logger log = Logger.getLogger("io.mpreg.audit");
    private final List<String> audit = new ArrayList<>();
    private String message;

    @BeforeEach
    void securedCluster() {
        keys.put("mpreg.transport.secured", "true");
        start("a", "b");
        nodes.settle();
        caller = ADA;
        at = "b";
        send(201, "PUT /queues/spare");
        caller = user("ann", "mpreg-client");
        send(
                200,
                "POST /workflows {'requestId':'w','commands':[{'name':'s','function':'f','delayMs':86400000}]}");
        caller = ADA;
        message = send(200, "POST /queues/q/messages {'payload':'secret'}").text("messageId");
        at = "a";
        log.setLevel(Level.INFO);
        log.setFilter(line -> !audit.add(new SimpleFormatter().formatMessage(line)));
    }

    @AfterEach
    void releaseLog() {
        log.setFilter(null);
        log.setLevel(null);
    }

    @TestFactory
    Stream<DynamicTest> aRouteNeedsItsRoleAndItsRightAndAChangeIsAudited() {
        return ROUTES.lines().map(line -> dynamicTest(line, () -> check(line.split(" \\| ", 3))));
    }

    private void check(String[] row) {
        String request = row[2].replace("ID", message).replace("~", "\\'");
        assertThat(denyBob(row[1]).list("warnings")).isEmpty();
        assertThat(status("bob", "admin", request)).as("under a denial").isEqualTo(403);
        for (String role : ROLES.subList(0, ROLES.indexOf(row[0]))) {
            assertThat(status("kim", role, request)).as(role).isEqualTo(403);
        }
        assertThat(status("kim", row[0], request)).as("%s", last.body()).isIn(200, 201, 202, 404);
    }

    private RestObject denyBob(String right) {
        caller = ADA;
        return send("PUT /rules/r {'text':'deny " + right + " to user:bob'}");
    }

    private int status(String name, String role, String request) {
        pass(100);
        audit.clear();
        caller = user(name, "mpreg-" + role);
        send(request);
        if (request.matches("POST /(queues/q/(receive|ack|reject|extend)|functions).*")) {
            assertThat(audit).isEmpty();
        } else if (!request.startsWith("GET") || request.equals("GET /backup")) {
            assertThat(audit)
                    .anyMatch(
                            line ->
                                    line.contains("user '" + name + "'")
                                            && line.contains("MPREG-1403")
                                                    == (last.status() == 403));
        }
        return last.status();
    }

    @Test
    void aSearchLeavesOutTheQueuesThatARuleHides() {
        denyBob("browse on q");
        assertThat(get("/messages?filter=secret").rows("items")).hasSize(1);
        caller = user("bob", "mpreg-admin");
        assertThat(get("/messages?filter=secret").rows("items")).isEmpty();
    }

    @Test
    void anUndecidedTransactionShowsOnlyWhatItsReaderMayReadAndInBoundedPages() {
        var deferred = new DeferredOperations(Codecs.plain(), Clock.systemUTC());
        List<DeferredOperation> all = new ArrayList<>();
        all.add(deferred.send("q", QueueMessage.of("secret").orderingKey("secret")));
        all.add(deferred.publish(Publication.on("q").payload("secret")));
        all.add(deferred.invalidate("q", DeferredOperation.Scope.KEY, "secret"));
        all.add(deferred.call(RpcRequest.of(Command.of("step", "q", "secret"))));
        while (all.size() < 40) {
            all.add(deferred.send("spare", QueueMessage.of("x".repeat(100_000))));
        }
        nodes.client("b").transactions().prepare(Ulid.parse(message), all);
        nodes.node("b").left("test");
        String path = "/transactions/" + message + "/operations?payload=true";
        denyBob("all on q");
        pass(100);
        assertThat(get(path + "&limit=4").rows("items"))
                .hasSize(4)
                .allMatch(row -> row.toString().contains("secret"));

        caller = user("bob", "mpreg-operator");
        RestObject page = get(path);

        assertThat(last.body().text())
                .doesNotContain("secret")
                .contains("xxx")
                .hasSizeLessThan(1_200_000);
        assertThat(page.number("total")).isEqualTo(40);
        assertThat(
                        get(path + "&cursor=" + page.text("cursor"))
                                .rows("items")
                                .get(0)
                                .number("position"))
                .isEqualTo(page.rows("items").size());
        send(400, "GET " + path + "&cursor=-1");
    }

    @Test
    void theAuditOfALongRuleHasItsSubjects() {
        denyBob("publish on " + "orders.eu.#, ".repeat(20) + "pay.#");
        assertThat(audit).singleElement().asString().contains("to user:bob");
    }
}
