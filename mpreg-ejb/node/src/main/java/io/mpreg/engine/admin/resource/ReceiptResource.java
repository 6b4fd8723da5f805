package io.mpreg.engine.admin.resource;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.queue.pull.PullConsumer;
import io.mpreg.concurrent.Futures;
import io.mpreg.engine.admin.inquiry.Inquiry;
import io.mpreg.engine.admin.inquiry.LaterAnswer;
import io.mpreg.engine.admin.inquiry.MemberSteps;
import io.mpreg.engine.admin.inquiry.RouteTable;
import io.mpreg.engine.admin.inquiry.Row;
import io.mpreg.engine.admin.spi.RestResponse;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.session.spi.DeliveryReceipt;
import io.mpreg.engine.session.spi.ReceiptUse;
import io.mpreg.wire.Fields;
import io.mpreg.wire.queue.ConsumerForms;
import io.mpreg.wire.text.LogText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.IntStream;

/** The receipts of workers. Each is passed to the node that has issued it. */
final class ReceiptResource {
    private static final String ONE = "receipt";
    private static final String SEVERAL = "receipts";

    private final MemberSteps steps;
    private final String op;
    private final Function<Fields, ReceiptUse> use;
    private final BiFunction<Member, Inquiry, CompletableFuture<Fields>> atIssuer;

    private ReceiptResource(MemberSteps steps, String op, Function<Fields, ReceiptUse> use) {
        this.steps = steps;
        this.op = op;
        this.use = use;
        this.atIssuer = steps.addLater("receipts of " + op, this::useOwn);
    }

    static void addTo(RouteTable table, MemberSteps steps) {
        table.add(
                "POST /queues/{queue}/ack",
                new ReceiptResource(steps, "queue.ack", request -> new ReceiptUse.Acknowledge())
                        ::answer);
        table.add(
                "POST /queues/{queue}/reject",
                new ReceiptResource(
                                steps,
                                ConsumerForms.NACK.name(),
                                request ->
                                        new ReceiptUse.Reject(ConsumerForms.REFUSAL.read(request)))
                        ::answer);
        table.add(
                "POST /queues/{queue}/extend",
                new ReceiptResource(
                                steps,
                                ConsumerForms.EXTEND.name(),
                                request ->
                                        new ReceiptUse.Extend(request.requiring("ms").millis("ms")))
                        ::answer);
    }

    private Row answer(Inquiry in) {
        List<String> receipts = in.perform(op, request -> checked(in, request));
        // The problem of each receipt that has failed, by its position.
        Map<Integer, Map<?, ?>> problems = new ConcurrentSkipListMap<>();
        Map<String, List<Integer>> byIssuer = new HashMap<>();
        for (int place = 0; place < receipts.size(); place++) {
            try {
                String issuer = DeliveryReceipt.parse(in.text("queue"), receipts.get(place)).node();
                byIssuer.computeIfAbsent(issuer, any -> new ArrayList<>()).add(place);
            } catch (MpregException e) {
                problems.put(place, RestResponse.describe(e));
            }
        }
        CompletableFuture<Void> all =
                Futures.forAll(
                        byIssuer.entrySet(),
                        part -> ask(in, part.getKey(), receipts, part.getValue(), problems));
        boolean single = in.given().has(ONE) && receipts.size() == 1;
        return LaterAnswer.of(in, op, all, done -> body(receipts, problems, single));
    }

    /** Checks a whole request, and returns its receipts. */
    private List<String> checked(Inquiry in, Fields request) {
        in.permissions().authorizeRead(Action.CONSUME, request.text("queue"));
        var unused = use.apply(request);
        if (!request.has(ONE) && !request.has(SEVERAL)) {
            throw request.invalid(ONE, "it is missing; give it, or a list of them as " + SEVERAL);
        }
        List<String> receipts = new ArrayList<>(request.texts(SEVERAL));
        request.optionalText(ONE).ifPresent(receipts::add);
        if (receipts.size() > PullConsumer.MAX_TAKE) {
            throw request.invalid(
                    SEVERAL,
                    "it may have up to " + PullConsumer.MAX_TAKE + ", has " + receipts.size());
        }
        return receipts;
    }

    private CompletableFuture<?> ask(
            Inquiry in,
            String issuer,
            List<String> receipts,
            List<Integer> places,
            Map<Integer, Map<?, ?>> problems) {
        Inquiry part = in.with(SEVERAL, places.stream().map(receipts::get).toList());
        return steps.member(issuer)
                .map(member -> atIssuer.apply(member, part))
                .orElseGet(() -> CompletableFuture.failedFuture(absent(in, issuer)))
                .handle(
                        (failed, failure) -> {
                            if (failure == null) {
                                failed.each(Fields::of)
                                        .forEach(
                                                (place, problem) ->
                                                        problems.put(
                                                                places.get(Integer.parseInt(place)),
                                                                problem.fields()));
                            } else {
                                Map<?, ?> problem = problem(in, failure);
                                places.forEach(place -> problems.put(place, problem));
                            }
                            return true;
                        });
    }

    /* A node that is itself cut off cannot tell whether the other one has gone. */
    private static MpregException absent(Inquiry in, String issuer) {
        String node = "node '" + LogText.of(issuer) + "', which has issued it,";
        return in.node().cluster().filter(cluster -> !cluster.standing().isCurrent()).isPresent()
                ? MpregException.of(
                        ErrorCode.UNAVAILABLE,
                        "the receipt is not used, because "
                                + node
                                + " is out of reach; try another node")
                : DeliveryReceipt.outdated(node + " has left the cluster");
    }

    /**
     * Uses receipts of this node, and yields the problem of each that has failed, by its position.
     */
    private CompletableFuture<Fields> useOwn(Inquiry in) {
        String queue = in.text("queue");
        List<DeliveryReceipt> receipts =
                in.given().texts(SEVERAL).stream()
                        .map(text -> DeliveryReceipt.parse(queue, text))
                        .toList();
        List<CompletableFuture<Void>> outcomes =
                in.perform(op, request -> in.detached().use(queue, receipts, use.apply(request)));
        Map<String, Object> problems = new ConcurrentHashMap<>();
        return Futures.forAll(
                        IntStream.range(0, outcomes.size()).boxed().toList(),
                        place ->
                                outcomes.get(place)
                                        .exceptionally(
                                                failure -> {
                                                    problems.put(
                                                            place.toString(), problem(in, failure));
                                                    return null;
                                                }))
                .thenApply(done -> new Fields(problems));
    }

    private Map<String, Object> problem(Inquiry in, Throwable failure) {
        return RestResponse.describe(in.detached().error(op, failure));
    }

    private static Row body(
            List<String> receipts, Map<Integer, Map<?, ?>> problems, boolean single) {
        if (single && !problems.isEmpty()) {
            Fields problem = Fields.of(problems.get(0));
            throw MpregException.of(
                    ErrorCode.of(problem.text("code")).orElse(ErrorCode.INTERNAL),
                    problem.text("detail"),
                    Row.of(problem.object("details").fields()));
        }
        List<Row> failed = new ArrayList<>();
        problems.forEach(
                (place, problem) ->
                        failed.add(
                                new Row()
                                        .with(ONE, receipts.get(place))
                                        .withFrom(problem, "status", "code", "detail")));
        return new Row().with("succeeded", receipts.size() - failed.size()).with("failed", failed);
    }
}
