/* Tests whether the codings of an answer count as asked for. */
#include "unit/test.h"

#include "world/http/codings.h"

TEST(a_plain_answer_needs_no_asking)
{
    assert_true(codings_were_asked_for(nullptr, nullptr));
    assert_true(codings_were_asked_for(nullptr, ""));
    assert_true(codings_were_asked_for(nullptr, "Identity"));
    assert_true(codings_were_asked_for("gzip", nullptr));
}

TEST(a_coding_has_to_be_named)
{
    assert_true(codings_were_asked_for("deflate, GZIP;q=0.5", "gzip"));
    assert_true(codings_were_asked_for("gzip", "x-gzip"));
    assert_false(codings_were_asked_for(nullptr, "gzip"));
    assert_false(codings_were_asked_for("", "gzip"));
    assert_false(codings_were_asked_for("identity", "gzip"));
    assert_false(codings_were_asked_for("gzip", "deflate"));
    assert_false(codings_were_asked_for("brotli", "br"));
}

TEST(each_of_several_codings_has_to_be_named)
{
    assert_true(codings_were_asked_for("br,gzip", "gzip, br"));
    assert_false(codings_were_asked_for("gzip", "gzip, br"));
}

TEST(a_weight_of_zero_refuses_what_a_star_would_allow)
{
    assert_true(codings_were_asked_for("gzip;q=0, *", "br"));
    assert_false(codings_were_asked_for("*, gzip; q=0.000", "gzip"));
    assert_false(codings_were_asked_for("gzip, *;q=0", "br"));
}
