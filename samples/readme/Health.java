import dev.panopticon.core.sample.RecordedSamples;
import dev.panopticon.prometheus.PrometheusSource;
import dev.panopticon.rules.RuleFiles;
import java.nio.file.Path;
import java.time.Instant;

public class Health {
  public static void main(String[] args) throws Exception {
    var source =
        args.length == 0
            ? PrometheusSource.at("http://localhost:9090")
            : RecordedSamples.read(Path.of(args[0]), Instant.now());
    var status = RuleFiles.load(Path.of("my-shop.yaml")).evaluate(source);
    System.out.println(status);
    status.causes().forEach(cause -> System.out.println(cause + "\n  " + cause.firstStep()));
  }
}
