package dev.attune.services.write.publish;

import dev.attune.services.base.audit.Audit;
import dev.attune.services.base.keyspace.Keyspace;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.files.checks.ContentChecker;
import dev.attune.services.files.policies.InstanceReader;
import dev.attune.services.files.policies.PolicyCache;
import dev.attune.services.files.policies.PolicyFiles;
import dev.attune.services.files.policies.PolicyTexts;
import dev.attune.services.files.read.FileService;
import dev.attune.services.files.secrets.Secrets;
import dev.attune.services.files.tuned.DeclaredValues;
import dev.attune.services.write.FileWriter;
import dev.attune.services.write.InstanceDelivery;
import dev.attune.services.write.WritePipeline;
import java.time.Clock;

/** The services for files on one keyspace, as a node or a test wires them. Pass a class only the parts that it uses. */
public record FileServices(
        FileService reader,
        PublishService publisher,
        CanaryService canaries,
        WritePipeline pipeline,
        DeclaredValues declared,
        PolicyCache policyCache) {
    public static FileServices create(
            Keyspace keyspace,
            Clock clock,
            Secrets secrets,
            PolicyTexts texts,
            InstanceReader instances,
            InstanceDelivery rollouts) {
        KeyspaceClient store = new KeyspaceClient(keyspace);
        Audit audit = new Audit(clock);
        PolicyCache policyCache = new PolicyCache(store, texts);
        PolicyFiles policies = new PolicyFiles(store, policyCache);
        DeclaredValues declared = new DeclaredValues(store, policies);

        WritePipeline pipeline = new WritePipeline(
                store,
                audit,
                secrets,
                policies,
                new ContentChecker(store, secrets, texts, policies, instances),
                instances,
                rollouts);
        FileService reader = new FileService(store, secrets, declared, audit, pipeline.rolloutIndex());
        FileWriter writer = new FileWriter(pipeline);
        return new FileServices(
                reader,
                new PublishService(store, pipeline, writer, reader, secrets, clock),
                new CanaryService(pipeline, writer, clock),
                pipeline,
                declared,
                policyCache);
    }

    /** Creates services whose writes ask no instance. */
    public static FileServices create(
            Keyspace keyspace, Clock clock, Secrets secrets, PolicyTexts texts, InstanceReader instances) {
        return create(keyspace, clock, secrets, texts, instances, InstanceDelivery.NONE);
    }

    /** Creates the services without encryption keys and without connected instances. */
    public static FileServices create(Keyspace keyspace, Clock clock) {
        return create(keyspace, clock, Secrets.none(), new PolicyTexts(), InstanceReader.NONE);
    }
}
