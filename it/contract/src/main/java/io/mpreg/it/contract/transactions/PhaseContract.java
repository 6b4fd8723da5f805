package io.mpreg.it.contract.transactions;

import io.mpreg.api.Attachment;
import io.mpreg.api.MpregClient;
import io.mpreg.it.probe.transactions.Phases.Phase;

/**
 * The contract with the {@link PhaseRules} too, which need H2 and do not depend on the way to the
 * node.
 */
public abstract class PhaseContract extends TransactionContract implements PhaseRules {

    PhaseContract(Attachment attachment, TestDatabase database) {
        super(attachment, database);
    }

    @Override
    public String id() {
        return id;
    }

    @Override
    public MpregClient client() {
        return client;
    }

    @Override
    public void runPhase(Phase phase, boolean commits, boolean hasSent) {
        PROBE.get(
                "phase?id=%s&phase=%s&commits=%s&hasSent=%s"
                        .formatted(id, phase, commits, hasSent));
    }

    @Override
    public String outcomes() {
        flush(PROBE);
        return PROBE.get("outcomes?id=" + id);
    }

    @Override
    public String sell(String how) {
        return PROBE.get("sell?id=" + id + "&how=" + how);
    }

    @Override
    public void assertSoon(Runnable assertion) {
        eventually(assertion::run);
    }
}
