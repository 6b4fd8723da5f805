package io.mpreg.ejb.app;

import io.mpreg.api.codec.ApplicationCodec;
import io.mpreg.api.codec.Codecs;
import io.mpreg.client.ClientThreads;
import io.mpreg.client.MpregClients;
import io.mpreg.client.RemoteMpregClient;

/** A shop that has its own copy of the API. */
public final class BridgedShop implements Runnable {

    @Override
    public void run() {
        try (ApplicationCodec codec = Codecs.standard(BridgedShop.class.getClassLoader());
                ClientThreads threads = ClientThreads.own();
                RemoteMpregClient mpreg = MpregClients.bridge("shop", codec, threads)) {
            new Shop().use(mpreg);
        }
    }
}
