package io.mpreg.jms.behaviour;

import io.mpreg.jms.ClientSource;
import io.mpreg.jms.MpregConnectionFactory;
import io.mpreg.jms.RunningNode;

/** The ways from a factory to a test's node. */
enum Way {
    DIRECT,
    REMOTE;

    MpregConnectionFactory to(RunningNode node) {
        ClientSource clients =
                (user, password) -> this == DIRECT ? node.client("shop") : node.remote("shop");
        return new MpregConnectionFactory(clients);
    }
}
