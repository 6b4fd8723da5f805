package io.mpreg.engine.admin.inquiry;

import io.mpreg.engine.cluster.Questions;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.ClientContext;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.node.LocalNode;
import io.mpreg.engine.queue.QueueAdministration;
import io.mpreg.engine.session.DetachedCaller;
import io.mpreg.engine.session.OperationTable;
import io.mpreg.engine.session.PayloadCodec;
import io.mpreg.engine.session.spi.SessionClient;
import io.mpreg.wire.Fields;
import io.mpreg.wire.form.Operation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One request of one caller at this node.
 *
 * @param given the parameters and the fields of the body, whose types have been checked
 */
public record Inquiry(LocalNode node, DetachedCaller detached, Fields given) {

    public Inquiry(LocalNode node, Caller caller, Map<String, ?> given) {
        this(node, node.sessions().detached(caller), new Fields(given, Fields.Source.CLIENT));
    }

    public String nodeId() {
        return node.info().node();
    }

    public SessionClient client() {
        return detached.client();
    }

    public Permissions permissions() {
        return client().permissions();
    }

    public Caller caller() {
        return permissions().caller();
    }

    /** Returns a parameter or field; empty if absent. */
    public String text(String name) {
        return given.text(name, "");
    }

    /** Returns the same caller's inquiry with other fields. */
    public Inquiry about(Map<String, ?> fields) {
        return new Inquiry(node, detached, new Fields(fields, given.source()));
    }

    /** Returns this inquiry with one field set. */
    public Inquiry with(String name, Object value) {
        Row fields = new Row();
        fields.putAll(Row.of(given.fields()));
        return about(fields.with(name, value));
    }

    /** Checks the permission of the operation that shows the same facts, or has the same effect. */
    public void authorize(Operation<?, ?> operation) {
        OperationTable.ALL.authorize(permissions(), operation.name());
    }

    /** Returns whether the caller may see what an operation of the action {@code monitor} shows. */
    public boolean monitors(Operation<?, ?> operation) {
        return permissions().allows(Action.MONITOR, operation.name());
    }

    /** Does the work of an operation of the client protocol, whose request is this inquiry. */
    public <Q, R> R perform(Operation<Q, ?> operation, Function<Q, R> work) {
        return perform(operation.name(), request -> work.apply(operation.request().read(request)));
    }

    /** Does the work of an operation without reading its request by a form. */
    public <R> R perform(String op, Function<Fields, R> work) {
        return detached.perform(op, () -> work.apply(Fields.request(given.fields())));
    }

    /** Performs an operation, and returns its reply as the protocol writes it. */
    public <Q, R> Row reply(Operation<Q, R> operation, Function<Q, R> work) {
        return Row.of(operation.reply().json(perform(operation, work)));
    }

    /** Waits for a future, and throws its own error. */
    public <T> T await(CompletableFuture<T> future) {
        return Questions.of(node.cluster(), nodeId()).await(future);
    }

    /** Returns the caller's access to the queues of this node. */
    public QueueAdministration queues() {
        return node.queues()
                .administration(
                        new ClientContext(
                                caller(),
                                new PayloadCodec(),
                                node.gate(),
                                Runnable::run,
                                permissions()));
    }

    /** Returns the words of those actions that the caller may take on a name. */
    public List<String> may(String name, Action... actions) {
        return Stream.of(actions)
                .filter(action -> permissions().allows(action, name))
                .map(Action::word)
                .collect(Collectors.toCollection(ArrayList::new));
    }

    /** Returns whether {@link Permissions#authorizeOwned} would pass. */
    public boolean mayAsOwner(Action action, String name, String owner, boolean uses) {
        return (uses && permissions().owns(owner))
                ? !permissions().isDenied(action, name)
                : permissions().allows(action, name);
    }
}
