package io.mpreg.engine.federation.link;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.federation.FederationMode;
import io.mpreg.engine.federation.core.FederationHost;
import io.mpreg.engine.federation.spi.FederationSettings;
import io.mpreg.wire.text.LogText;

/** The check of the name that a peer claims, against the mode, the dialled name and its user. */
record LinkAdmission(FederationHost host) {

    void check(LinkConnection socket, String cluster) {
        FederationSettings settings = host.settings;
        String expected = settings.terms(cluster).principal();
        if (cluster.equals(host.self)) {
            throw forbidden(cluster, "that is its own name; give each cluster its own id");
        }
        if (!socket.dialled.isEmpty()) {
            if (!socket.dialled.equals(cluster)) {
                throw forbidden(
                        cluster, "its URL is configured for cluster '" + socket.dialled + "'");
            }
        } else if (settings.mode() == FederationMode.STRICT_ISOLATION) {
            throw forbidden(cluster, "mpreg.federation.mode is STRICT_ISOLATION");
        } else if (settings.mode() == FederationMode.EXPLICIT_BRIDGING
                && !settings.links().containsKey(cluster)) {
            throw forbidden(
                    cluster,
                    "no link to it is configured (mpreg.federation.link." + cluster + ".*)");
        } else if (!socket.principal.equals(expected)
                && !(expected.isEmpty() && socket.principal.equals(cluster))) {
            throw forbidden(
                    cluster,
                    "the user '"
                            + LogText.of(socket.principal)
                            + "' may not claim that name (mpreg.federation.link."
                            + cluster
                            + ".principal)");
        }
    }

    private MpregException forbidden(String cluster, String reason) {
        return MpregException.of(
                ErrorCode.FORBIDDEN,
                "cluster '" + host.self + "' refuses cluster '" + cluster + "': " + reason);
    }
}
