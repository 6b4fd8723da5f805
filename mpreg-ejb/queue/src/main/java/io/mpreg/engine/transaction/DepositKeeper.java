package io.mpreg.engine.transaction;

import io.mpreg.engine.cluster.Questions;
import io.mpreg.engine.cluster.spi.BodyCodec;
import io.mpreg.engine.cluster.spi.FrameType;
import io.mpreg.engine.cluster.spi.MemberQuestion;
import io.mpreg.engine.registry.spi.DefinitionKind;
import io.mpreg.engine.registry.spi.Ledger;
import io.mpreg.engine.registry.spi.Tenure;
import io.mpreg.engine.time.Platform;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The deposits during one tenure of the registry's leader. Each question may be repeated, and is
 * answered with the deposit as it is then.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class DepositKeeper implements AutoCloseable {
    static final DefinitionKind KIND = DefinitionKind.of("deposit");
    static final DefinitionKind PART = DefinitionKind.of("deposit-part");

    /** One part of the notes. The first creates the deposit. */
    record Part(String id, String node, int index, int parts, byte[] bytes) {}

    /**
     * A node's wish to become the holder: with the first decision, or in the place of a lost
     * holder. With neither it only reads.
     */
    record Claim(String id, String node, Deposit.Decision decision, Optional<String> lost) {}

    /** The word that a node's disk no longer has anything to do for a transaction. */
    record Release(String id, String node) {}

    record Answer(Optional<Deposit> deposit) {}

    static final MemberQuestion<Part, Answer> STORE =
            MemberQuestion.of(
                            FrameType.DEPOSIT_STORE,
                            BodyCodec.<Part>binary(
                                    (part, out) ->
                                            out.text(part.id)
                                                    .text(part.node)
                                                    .number(part.index)
                                                    .number(part.parts)
                                                    .sized(part.bytes),
                                    in ->
                                            new Part(
                                                    in.text(),
                                                    in.text(),
                                                    (int) in.number(),
                                                    (int) in.number(),
                                                    in.sized())),
                            BodyCodec.of(Answer.class))
                    .amongCalls();
    static final MemberQuestion<Claim, Answer> CLAIM =
            MemberQuestion.of(FrameType.DEPOSIT_CLAIM, Claim.class, Answer.class).amongCalls();
    static final MemberQuestion<Release, Answer> RELEASE =
            MemberQuestion.of(FrameType.DEPOSIT_RELEASE, Release.class, Answer.class).amongCalls();

    private final Ledger ledger;

    DepositKeeper(Tenure tenure, Platform platform, Questions questions) {
        this.ledger = new Ledger(tenure, platform, questions, batch -> {});
    }

    static String key(String id, int part) {
        return id + " " + part;
    }

    CompletableFuture<Answer> store(Part part) {
        return ledger.decide(
                batch -> {
                    Optional<Deposit> present = find(batch, part.id);
                    Deposit deposit =
                            present.orElse(
                                    new Deposit(
                                            part.node,
                                            Deposit.Decision.NONE,
                                            part.parts,
                                            0,
                                            List.of(part.node)));
                    if (!deposit.holder().equals(part.node)
                            || deposit.isDecided()
                            || deposit.stored() != part.index) {
                        return new Answer(present);
                    }
                    batch.put(PART, key(part.id, part.index), part.bytes);
                    return put(batch, part.id, deposit.withStored(part.index + 1));
                });
    }

    CompletableFuture<Answer> claim(Claim claim) {
        return ledger.decide(
                batch -> {
                    Deposit deposit = find(batch, claim.id).orElse(null);
                    if (deposit != null
                            && (deposit.isWhole() || deposit.holder().equals(claim.node))) {
                        if (!deposit.isDecided() && claim.decision != Deposit.Decision.NONE) {
                            return put(batch, claim.id, deposit.heldBy(claim.node, claim.decision));
                        }
                        if (claim.lost.equals(Optional.of(deposit.holder()))) {
                            return put(
                                    batch,
                                    claim.id,
                                    deposit.heldBy(claim.node, deposit.decision()));
                        }
                    }
                    return new Answer(Optional.ofNullable(deposit));
                });
    }

    CompletableFuture<Answer> release(Release release) {
        return ledger.decide(
                batch -> {
                    Deposit deposit = find(batch, release.id).orElse(null);
                    if (deposit != null) {
                        Deposit rest = deposit.releasedBy(release.node);
                        for (int part = rest.stored(); part < deposit.stored(); part++) {
                            batch.remove(PART, key(release.id, part));
                        }
                        if (!rest.keepers().isEmpty()) {
                            return put(batch, release.id, rest);
                        }
                        batch.remove(KIND, release.id);
                    }
                    return new Answer(Optional.empty());
                });
    }

    private static Optional<Deposit> find(Ledger.Batch batch, String id) {
        return batch.get(KIND, id).map(Deposit.FORM::fromBytes);
    }

    private static Answer put(Ledger.Batch batch, String id, Deposit deposit) {
        batch.put(KIND, id, Deposit.FORM.toBytes(deposit));
        return new Answer(Optional.of(deposit));
    }

    @Override
    public void close() {
        ledger.close();
    }
}
