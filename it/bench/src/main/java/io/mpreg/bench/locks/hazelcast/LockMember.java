package io.mpreg.bench.locks.hazelcast;

import com.hazelcast.config.Config;
import com.hazelcast.config.JoinConfig;
import com.hazelcast.config.NetworkConfig;
import com.hazelcast.core.Hazelcast;
import java.util.List;

/** The process of one member, bound to loopback, with the CP subsystem on all members. */
public final class LockMember {
    static final String CLUSTER = "mpreg-bench-locks";

    private LockMember() {}

    /** Takes the member's port, and then the addresses of all members. */
    public static void main(String[] args) {
        List<String> members = List.of(args).subList(1, args.length);
        Config config =
                new Config()
                        .setClusterName(CLUSTER)
                        .setProperty("hazelcast.logging.type", "none")
                        .setProperty("hazelcast.phone.home.enabled", "false")
                        .setProperty("hazelcast.socket.bind.any", "false")
                        .setProperty("hazelcast.wait.seconds.before.join", "0");
        config.getCPSubsystemConfig().setCPMemberCount(members.size());
        NetworkConfig network = config.getNetworkConfig();
        network.setPort(Integer.parseInt(args[0]))
                .setPortAutoIncrement(false)
                .setReuseAddress(true);
        network.getInterfaces().setEnabled(true).addInterface("127.0.0.1");
        JoinConfig join = network.getJoin();
        join.getMulticastConfig().setEnabled(false);
        join.getAutoDetectionConfig().setEnabled(false);
        join.getTcpIpConfig().setEnabled(true).setMembers(members);
        Hazelcast.newHazelcastInstance(config);
    }
}
