import java.util.Map;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.server.policy.AlterConfigPolicy;
import org.apache.kafka.server.policy.CreateTopicPolicy;

/** Makes a broker refuse a max.message.bytes above 8 MiB, like a managed service. */
public class MessageLimitPolicy implements CreateTopicPolicy, AlterConfigPolicy {
  /** Loading it as a Java agent puts it on the broker's class path. */
  public static void premain(String arguments) {}

  @Override
  public void validate(CreateTopicPolicy.RequestMetadata request) {
    check(request.configs());
  }

  @Override
  public void validate(AlterConfigPolicy.RequestMetadata request) {
    check(request.configs());
  }

  private static void check(Map<String, String> configs) {
    if (Long.parseLong(configs.getOrDefault("max.message.bytes", "0")) > 8 * 1024 * 1024) {
      throw new PolicyViolationException("max.message.bytes is limited to 8 MiB");
    }
  }

  @Override
  public void configure(Map<String, ?> configs) {}

  @Override
  public void close() {}
}
