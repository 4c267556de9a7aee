package dev.panopticon.rules.internal.inventory;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.sample.Labels;
import dev.panopticon.rules.internal.inventory.Target.State;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which jobs the names in the metrics of clients and proxies stand for. */
class LinkerOfTargetsTest {
  private static final List<Target> TARGETS =
      List.of(
          target("shop", "10.0.0.1:80", "shop"),
          target("storefront", "10.0.0.2:80", "shop"),
          target("cart", "10.0.0.3:80", "shop-test"),
          target("api", "app1:8080", ""),
          target("shipments-api", "app2.corp.example:8080", ""));

  private final Linker<String> linker =
      new Linker<>(
          TARGETS.stream()
              .map(one -> Candidate.of(one.job().name(), List.of(one.job().name()), List.of(one)))
              .toList());

  private static Target target(String job, String instance, String namespace) {
    return new Target(
        Job.whole(job, Job.UP),
        Labels.of(Map.of("job", job, "instance", instance, "namespace", namespace)),
        "",
        State.UP);
  }

  private static String ids(Decision<String> owners) {
    return String.join(" ", owners.found());
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      textBlock =
          """
          api,                                    api
          api.payments.example,                   ''
          https://api.bank.co.uk:8443/pay,        ''
          API.BANK.DE,                            ''
          api.de,                                 ''
          shop.partner.xn--p1ai,                  ''
          api.partner.internal,                   ''
          app1.partner.example,                   ''
          app2.corp.example,                      shipments-api
          app2,                                   shipments-api
          api.internal,                           api
          billing-api.internal,                   ''
          api.service.consul,                     api
          storefront.shop,                        storefront
          storefront.shop.svc.cluster.local:80,   storefront
          storefront-0.storefront-headless.shop.svc, storefront
          storefront.bank.svc,                    ''
          shop-admin.shop.svc,                    ''
          cart.v1.CartService,                    cart
          10.0.0.3,                               cart
          """)
  void host_withDots_isNeverMatchedByOneWord(String host, String expected) {
    assertThat(ids(linker.ofHost(host, Linker.ANY_NAMESPACE))).isEqualTo(expected);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      textBlock =
          """
          shop-storefront-80@kubernetes,                  storefront
          shop-storefront-web@kubernetes,                 storefront
          shop-storefront-80,                             storefront
          shop-storefront-0a1b2c3d4e5f6a7b8c9d@kubernetescrd, storefront
          shop-shop-80@kubernetes,                        shop
          shop-admin-80@kubernetes,                       ''
          shop-cart-80@kubernetes,                        ''
          bank-storefront-80@kubernetes,                  ''
          shop-test-cart-8080@kubernetes,                 cart
          prod-shipments-api-80@kubernetes,               shipments-api
          shop_storefront_80,                             storefront
          shop-test_svc_cart_http,                        cart
          shop/storefront/80/da39a3ee5e,                  storefront
          outbound|80||storefront.shop.svc.cluster.local, storefront
          storefront@file,                                storefront
          be_storefront_8080,                             storefront
          """)
  void backend_isMatchedByTheSchemeOfItsProxy(String name, String expected) {
    Backend backend =
        new Backend(Job.whole("proxy", Job.UP), Map.of("service", name), Set.of(name));

    assertThat(ids(linker.ofBackend(backend, Linker.ANY_NAMESPACE, any -> true)))
        .isEqualTo(expected);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({"storefront, storefront", "shop-admin, ''", "cart, ''"})
  void backend_ofAnIngress_isMatchedByItsServiceAlone(String service, String expected) {
    Backend backend =
        new Backend(
            Job.whole("proxy", Job.UP),
            Map.of("exported_namespace", "shop", "exported_service", service, "ingress", "shop"),
            Set.of(service, "shop"));

    assertThat(ids(linker.ofBackend(backend, Linker.ANY_NAMESPACE, any -> true)))
        .isEqualTo(expected);
  }
}
