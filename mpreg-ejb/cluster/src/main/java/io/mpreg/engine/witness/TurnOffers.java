package io.mpreg.engine.witness;

import io.mpreg.concurrent.Futures;
import io.mpreg.engine.cluster.spi.BodyCodec;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.cluster.spi.VoteParticipant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The offers by which the nodes arm each other. A node that has reached the marks of an offer has
 * all that the seat had confirmed by then, and a term as high as any in which the seat had voted.
 *
 * <p><b>Threads.</b> Used by the vote's loop.
 */
final class TurnOffers {
    private static final String KIND = "vote-offer";
    private static final BodyCodec<Offer> OFFER = BodyCodec.of(Offer.class);
    private static final long OFFER_PAUSE_MS = 500;
    private static final long CHECK_PAUSE_MS = 100;

    record Marks(String participant, List<VoteParticipant.Mark> marks) {}

    /** The one process and store for which an offer holds. */
    record Addressee(Member member, long store) {}

    record Offer(List<Addressee> to, StoredTurn from, List<Marks> marks) {}

    private final VoteContext context;
    private final Errand marking;
    private final Errand checking;
    private String missing = "";
    private int checks;

    TurnOffers(VoteContext context, Supplier<Errand> errands) {
        this.context = context;
        marking = errands.get();
        checking = errands.get();
    }

    /** Renews the offer of a turn, or withdraws it if nobody needs it. Casting must have ended. */
    void offer(StoredTurn own, List<Addressee> to) {
        if (to.isEmpty()) {
            withdraw();
        } else if (marking.isDue(OFFER_PAUSE_MS)) {
            marking.send(
                    this::marks,
                    marks ->
                            context.cluster()
                                    .catalog()
                                    .put(KIND, "", OFFER.write(new Offer(to, own, marks))));
        }
    }

    void withdraw() {
        context.cluster().catalog().remove(KIND, "");
    }

    private CompletableFuture<List<Marks>> marks() {
        List<CompletableFuture<Marks>> all =
                context.participants().entrySet().stream()
                        .map(
                                one ->
                                        one.getValue()
                                                .marks()
                                                .thenApply(marks -> new Marks(one.getKey(), marks)))
                        .toList();
        return Futures.allOf(all)
                .thenApply(
                        done ->
                                all.stream()
                                        .map(CompletableFuture::join)
                                        .filter(one -> !one.marks.isEmpty())
                                        .toList());
    }

    /**
     * Checks an offer of the given members, and passes its origin on if this node may accept it.
     */
    void check(VoteGreeting own, List<Member> from, Consumer<StoredTurn> accept) {
        if (!checking.isDue(CHECK_PAUSE_MS)) {
            return;
        }
        Addressee self = new Addressee(context.cluster().self(), own.store());
        List<Offer> offers =
                from.stream()
                        .filter(
                                one ->
                                        context.seated(own.seat())
                                                .anyMatch(group -> group.hasVoter(one.node())))
                        .flatMap(
                                one ->
                                        context
                                                .cluster()
                                                .catalog()
                                                .entries(one, KIND)
                                                .values()
                                                .stream())
                        .map(OFFER::read)
                        .filter(
                                one ->
                                        one.to.contains(self)
                                                && one.from.seat() == own.seat()
                                                && own.state().wants(one.from.turn()))
                        .toList();
        if (offers.isEmpty()) {
            missing = "";
            return;
        }
        Offer offer = offers.get(Math.floorMod(checks++, offers.size()));
        checking.send(
                () -> unreached(offer),
                unreached -> {
                    missing = unreached.or(() -> uncovered(offer, own)).orElse("");
                    if (missing.isEmpty()) {
                        accept.accept(offer.from);
                    }
                });
    }

    private CompletableFuture<Optional<String>> unreached(Offer offer) {
        Map<String, CompletableFuture<Boolean>> answers = new TreeMap<>();
        for (Marks one : offer.marks) {
            VoteParticipant participant = context.participants().get(one.participant);
            answers.put(
                    one.participant,
                    participant == null
                            ? CompletableFuture.completedFuture(false)
                            : participant.hasReached(one.marks).exceptionally(failure -> false));
        }
        return Futures.allOf(answers.values())
                .thenApply(
                        done ->
                                answers.entrySet().stream()
                                        .filter(one -> !one.getValue().join())
                                        .map(Map.Entry::getKey)
                                        .findFirst());
    }

    /* The seat may have confirmed entries of a group that the offering node no longer has. */
    private Optional<String> uncovered(Offer offer, VoteGreeting own) {
        return context.participants().entrySet().stream()
                .filter(
                        one ->
                                offer.from.turn() > own.state().turn()
                                        && one.getValue().seat() == own.seat())
                .map(Map.Entry::getKey)
                .filter(name -> offer.marks.stream().noneMatch(one -> one.participant.equals(name)))
                .findFirst();
    }

    /** Returns the reason why this node has accepted no offer. */
    String obstacle() {
        return missing.isEmpty()
                ? "its partner has not confirmed yet that it lacks nothing"
                : "its copy of '" + missing + "' is not level with its partner's";
    }
}
