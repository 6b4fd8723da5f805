package io.mpreg.client.link;

import io.mpreg.api.Attachment;
import io.mpreg.api.MpregException;
import io.mpreg.api.edition.Edition;
import io.mpreg.api.spi.Bridge;
import io.mpreg.api.spi.BridgePublication;
import io.mpreg.api.spi.Identity;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Connects to the node of this process, through a bridge of JDK types. */
public final class BridgeConnector implements Connector {

    private final String application;
    private final Identity identity;
    private final Edition edition;

    public BridgeConnector(String application, Identity identity, Edition edition) {
        this.edition = edition;
        this.identity = identity;
        this.application = application;
    }

    @Override
    public CompletionStage<Link> open(Link.Inbound inbound) {
        BridgeLink link = new BridgeLink(inbound);
        try {
            link.open(Bridge.connect(application, identity, edition, link::inbound));
            return CompletableFuture.completedFuture(link);
        } catch (MpregException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    @Override
    public Attachment attachment() {
        return Attachment.BRIDGED;
    }

    @Override
    public String target() {
        return BridgePublication.NAME;
    }
}
