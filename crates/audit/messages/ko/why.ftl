# `usher audit why`.

## Errors

why-unknown-ticket = 대기표 { $ticket }의 참여 기록이 이 오픈에 없습니다
why-unused-ticket = 이 대기표는 { $who }의 것이며, 이 오픈에서 좌석을 선점한 기록이 없습니다
why-unknown-seat = `{ $name }` 좌석이 있는 회차가 없습니다. `{ $example }`처럼 회차/좌석 형식으로 입력하세요
why-ambiguous = `{ $name }`에 해당하는 항목이 여러 개입니다. 다음 중 하나를 지정하세요: { $list }
why-unknown-booking = 예매 번호, 예매 ID, 결제 번호 중 `{ $name }`에 해당하는 것이 없습니다

## Names, used as $who and $actor. Each ends in a vowel, so that the particles after them fit.

why-box-office = 매표소
why-unnumbered = 대기표 { $ticket }... 방문자
why-numbered = { $number }번 방문자
why-channel = `{ $name }` 판매 창구
why-merchant = `{ $name }` 예매 사이트
why-operator = `{ $name }` 담당자
why-system = 서버
why-visitor = 방문자

## Shared

why-reason = 사유: “{ $reason }”.
why-reason-omitted = 사유는 생략했습니다.
why-milliseconds = { $ms }밀리초

## The queue

why-ticket-title = 대기표 { $ticket }의 `{ $opening }` 대기 번호는 { $number }번입니다.
why-ticket-title-unnumbered = 대기표 { $ticket }에는 `{ $opening }` 대기 번호가 없습니다.
why-ticket-title-reserved = 대기표 { $ticket }의 주인은 `{ $opening }`에서 대기 없이 좌석을 판매하는 { $who }입니다.
why-joined-lobby = 대기실에 들어왔습니다. 도착 순서는 추첨에 영향을 주지 않습니다.
why-joined = 대기 번호 { $number }번으로 대기열에 들어왔습니다.
why-drawn = 추첨에서 { $drawn }명 중 { $number }번을 받았습니다.
why-ahead =
    { $ahead ->
        [0] 앞에서 기다리는 사람은 없었습니다.
       *[other] 앞에서 { $ahead }명이 기다리고 있었습니다.
    }
why-ticket-moved = 순서를 유지한 채 새 대기표로 이어서 참여했습니다.
why-away = 서버가 자리 비움으로 처리했습니다. 자리를 비운 동안에는 입장 대상에서 빠지지만 순서는 유지됩니다.
why-returned = 다시 접속해 원래 순서로 돌아왔습니다.
why-waitlisted = 취소표 대기를 신청했습니다. 페이지를 닫아도 순서가 유지됩니다.
why-admitted = 입장 차례가 되었습니다. 입장 기한은 { $until }입니다.
why-admitted-by-staff = { $actor }가 수동으로 입장을 허용했습니다. 입장 기한은 { $until }입니다.
why-missed = 기한 안에 입장하지 않았습니다. 순서는 유지되었습니다.
why-missed-last = 기한 안에 입장하지 않았습니다. 입장 기회를 { $misses }번 놓쳐 순서를 잃었습니다.
why-missed-closed = 입장 기한이 끝나기 전에 판매가 종료되어 입장 기회가 사라졌습니다.
why-entered = 좌석 선택 화면에 입장했습니다. 선택 기한은 { $until }입니다.
why-turn-ended =
    { $free ->
        [0] 남은 좌석이 없는 상태에서 차례를 마쳤습니다.
       *[other] 좌석을 선점하지 않고 차례를 마쳤습니다. 그때 남은 좌석은 { $free }석이었습니다.
    }
why-turn-ended-wheelchair = 그중 { $spaces }석은 휠체어 이용자 전용이었습니다.
why-turn-ended-kept = 순서는 유지되며, 다른 좌석이 나오면 다시 입장합니다.
why-requeued = 차례 중에 좌석이 모두 나갔습니다. 순서는 유지되었고, 놓친 횟수에 포함되지 않습니다.
why-requeued-waitlisted = 취소표 대기 상태이므로 페이지를 닫아도 순서가 유지됩니다.
why-abandoned = 오래 자리를 비운 사이 접속지별 한도에 따라 대기표가 종료되었습니다.
why-left = 방문자가 순서를 포기하고 나갔습니다.
why-left-window = { $actor }가 좌석 선택을 끝냈습니다.
why-visit-over = 좌석 선택 시간이 끝났습니다.
why-removed = { $actor }가 대기표를 대기열에서 제거했습니다.
why-removed-source = 접속지 { $source }의 대기표 { $tickets }장이 이때 제거되었습니다.

## Waiting

why-waited = 대기 시간은 { $duration }입니다.
why-admitted-ahead = 기다리는 동안 앞 번호 { $visitors }명이 입장 차례를 받았습니다.
why-capacity = 동시 입장 인원은 최대 { $capacity }명이었습니다.
why-capacity-and-rate = 동시 입장 인원은 최대 { $capacity }명, 분당 입장 인원은 최대 { $rate }명이었습니다.
why-while-seats-last = 자동 입장은 남은 좌석이 있을 때만 진행되었습니다.
why-paused = 운영자가 자동 입장을 { $duration } 동안 중지했습니다.
why-was-away = { $duration } 동안은 자리 비움 상태였습니다.
why-never-admitted = 입장 차례를 받지 못했습니다.
why-not-admitted-yet = 아직 입장 차례를 받지 못했습니다.
why-never-readmitted = 돌아온 뒤에는 입장 차례를 다시 받지 못했습니다.
why-not-readmitted-yet = 돌아온 뒤 아직 입장 차례를 다시 받지 못했습니다.
why-no-other-turn = 입장 차례를 다시 받지 못했습니다.
why-no-other-turn-yet = 아직 입장 차례를 다시 받지 못했습니다.
why-end-left = { $time }에 대기열에서 나갔습니다.
why-end-removed = { $time }에 대기표가 제거되었습니다.
why-end-closed = { $time }에 판매가 종료되었습니다.
why-end-of-log = 기록은 { $time }에 끝납니다.
why-still-ahead =
    { $ahead ->
        [0] 그때 앞에서 기다리는 사람은 없었습니다.
       *[other] 그때 앞에서 { $ahead }명이 기다리고 있었습니다.
    }
why-sold-out = 좌석은 { $time }에 처음 매진되었습니다.

## Waiting for a venue. No particle that depends on the last letter follows a venue's name.

why-venue-stated = 요청에 적힌 희망 극장은 { $venue }입니다.
why-chose-to-wait = { $venue }의 좌석을 기다리기로 했습니다. 순서는 유지되었습니다.
why-chose-to-wait-unstated = 원하는 극장의 좌석을 기다리기로 했습니다. 순서는 유지되었습니다. 어느 극장인지는 기록에 없습니다.
why-venue-seats =
    { $free ->
        [0] { $venue }에는 남은 좌석이 없었습니다.
       *[other] { $venue }에는 { $free }석이 남아 있었습니다.
    }
why-venue-reserved = 휠체어 이용자와 동반인 전용 { $reserved }석은 제외한 것입니다.
why-venues-sold-out = 이 차례 중에 매진 상태였던 극장(선점된 좌석은 나간 것으로 봄): { $venues }.
why-venues-had-seats = 이 차례 중에 매진된 극장은 없었습니다.
why-wait-began = 극장 대기가 시작되었습니다. 방문자가 차례를 다시 요청할 때까지 이어지며, 놓친 횟수에 포함되지 않습니다.
why-wait-ended = 원래 순서로 차례를 다시 요청했습니다.
why-waited-for-venue = { $duration } 동안은 본인의 선택으로 극장의 좌석을 기다렸습니다.
why-abandoned-while-waiting = 극장의 좌석을 기다리는 사이 접속지별 한도에 따라 대기표가 종료되었습니다.
why-still-waiting = 그때까지 { $venue }의 좌석을 기다리고 있었습니다.
why-still-waiting-unstated = 그때까지 원하는 극장의 좌석을 기다리고 있었습니다.
why-venue-off-sale = { $time }부터 { $venue }에는 판매 중인 회차가 없었습니다. 회차가 끝났거나 취소되었거나 다른 극장 이름으로 바뀌었습니다.
why-none-came-back = 기다리는 동안 { $venue }에는 새로 나온 좌석이 없었습니다.
why-came-back = 기다리는 동안 { $venue }에 좌석이 { $times }번 나왔고, 처음 나온 시각은 { $time }입니다.
why-came-back-peak = 그때 남은 좌석은 최대 { $free }석이었습니다.
why-came-back-reserved = 그중 { $reserved }석은 휠체어 이용자와 동반인 전용이었습니다.
why-none-came-back-unstated = 기다리는 동안 매진 상태였던 극장에는 새로 나온 좌석이 없었습니다.
why-came-back-unstated = 매진 상태였다가 기다리는 동안 좌석이 나온 극장: { $venues }.

## Calls. The outcomes are named as in the log.

why-party = { $seats }석
why-party-wheelchair = 휠체어석 포함 { $seats }석
why-wait-party = 신청한 좌석은 { $party }입니다.
why-wait-ahead =
    { $ahead ->
        [0] 이 극장을 기다리는 앞 번호는 없었습니다.
       *[other] 앞 번호 { $ahead }명이 이 극장을 기다리고 있었습니다.
    }
why-wait-stopped = 극장 대기를 그만두고 원래 번호로 입장 차례를 기다렸습니다.
why-wait-over = { $venue } 대기는 { $duration } 만에 끝났습니다.
why-called = 호출을 받았고 { $until }까지 입장할 수 있었습니다. 확보된 좌석: { $party } ({ $showing }).
why-call-held = 해당 회차의 좌석을 선점해 호출이 끝났습니다.
why-call-held_other = 다른 회차의 좌석을 선점해 호출이 끝났고, 좌석 확보가 풀렸습니다.
why-call-missed = 호출을 놓쳐 좌석 확보가 풀렸습니다.
why-call-left = 방문이 끝나면서 호출도 끝났고, 좌석 확보가 풀렸습니다.
why-call-changed = 극장이나 인원을 바꿔 호출이 끝났고, 좌석 확보가 풀렸습니다.
why-call-declined = 호출을 사양하고, 이후에 나오는 좌석을 계속 기다렸습니다.
why-call-withdrawn = 운영자가 좌석을 가져갔거나, 판매가 중지·종료되었거나, 회차가 다른 극장으로 옮겨져 호출이 철회되었습니다. 대기는 계속되었습니다.
why-calls-none = 이 극장에서는 아무도 호출되지 않았습니다. 인원이 맞고 그 회차를 사양하지 않은 방문자만 호출하며, 일시 중지 중이거나 판매 종료 한 시간 전부터는 호출하지 않습니다.
why-calls-lower = 이 극장의 호출 { $calls }건은 앞 번호가 받았습니다.
why-calls-higher = 이 극장의 호출 { $calls }건은 뒤 번호가 받았습니다. 이 방문자가 이미 호출 중이거나, 좌석이 신청에 맞지 않거나, 그 좌석을 사양한 경우에는 규칙상 허용됩니다.

## Holds

why-held = { $seats } 좌석을 { $until }까지 선점했습니다.
why-held-by-staff = { $actor }가 { $seats } 좌석을 매표소 몫으로 { $until }까지 선점했습니다.
why-swapped = 선점 좌석을 { $seats } 좌석으로 바꿨습니다.
why-extended = { $actor }가 선점을 { $until }까지 연장했습니다.
why-extended-for-payment = 결제가 진행 중이어서 선점이 { $until }까지 연장되었습니다.
why-payment-started = 결제가 시작되었습니다.
why-slow-payment-started = { $actor }가 입금 대기 결제를 시작했습니다. 입금 기한은 { $until }입니다.
why-payment-failed = 결제가 실패했거나 중단되었습니다.
why-slow-payment-failed = 입금 대기 결제가 실패했거나 중단되었습니다. 바뀐 선점 기한은 { $until }입니다.
why-hold-expired = { $until }까지 예매가 확정되지 않아 선점이 만료되었습니다.
why-hold-slow-payment-overdue = 입금 기한인 { $until }까지 결제가 확인되지 않아 선점이 만료되었습니다.
why-hold-payment-failed = 입금 대기 결제가 끝나면서 선점도 해제되었습니다.
why-hold-showing-cancelled = 주최 측이 회차를 취소해 선점이 해제되었습니다.
why-hold-ended = 이에 따라 선점도 해제되었습니다.
why-hold-released = { $actor }가 선점을 해제했습니다.

## Bookings and refunds

why-booking-title = `{ $opening }`의 `{ $name }` 건은 { $who }의 것입니다.
why-booking-more = 이 방문자의 전체 기록을 보려면 같은 명령에서 --booking 대신 다음 옵션을 쓰세요.
why-booked = { $actor }가 { $seats } 좌석의 예매를 확정했습니다.
why-reference = 예매 번호: { $reference }.
why-payment-reference = 결제 번호: { $payment }.
why-booked-late = 선점이 끝난 뒤였지만 좌석이 아직 비어 있었습니다.
why-exception = 변경된 규칙 덕분에 가능했던 예매입니다. { $actor }가 { $time }에 “{ $rule }” 설정을 바꿨습니다(오픈 당시 { $promised }, 변경 후 { $used }).
why-changed-price = { $actor }가 { $time }에 회차 가격을 바꾼 뒤 선점한 좌석입니다.
why-exception-ended = 이 변경은 { $duration } 동안 유지되었습니다.
why-cancelled = { $actor }가 { $seats } 좌석의 예매를 취소했습니다.
why-cancelled-with-showing = 주최 측이 회차를 취소해 { $seats } 좌석의 예매가 취소되었습니다.
why-cancelled-refund = 환불 대상이 되었습니다.
why-moved = { $actor }가 예매를 { $seats } 좌석으로 옮겼습니다.
why-exchanged = { $actor }가 예매를 교환했습니다: { $old } → { $new }.
why-exchanged-from = 교환으로 만든 예매입니다. 교환 전: { $old }.
why-exchanged-refund = 기존 예매는 온라인 결제여서 환불 대상이 되었습니다.
why-exchange-started = { $actor }가 교환을 시작했습니다: { $old } → { $new }.
why-exchange-undone = { $actor }가 교환을 철회했습니다: { $old } → { $new }.
why-checked-in = { $time }에 `{ $door }` 입구로 입장했습니다.
why-check-in-undone = { $actor }가 `{ $door }` 입구의 입장 기록을 취소했습니다.
why-code-replaced = { $actor }가 입장 코드를 재발급했습니다. 새 예매 번호는 { $reference }입니다.
why-refund-due = 결제 { $payment } 건은 예매로 이어지지 않아 환불 대상이 되었습니다.
why-refund-showing-cancelled = 주최 측이 회차를 취소한 뒤였습니다.
why-refund-hall-changed = 선점이 만료되고 주최 측이 회차의 좌석 배치도를 바꾼 뒤였습니다.
why-refund-showing-over = 입금 대기 결제가 상영이 끝난 뒤에 통보되었습니다.
why-refund-too-late = 선점 기한과 유예 시간이 모두 지난 뒤에 결제가 통보되었습니다.
why-refund-seats-taken = 선점이 끝난 뒤였고, 예매할 수 없게 된 좌석이 있었습니다.
why-refund-removed = 운영자가 대기표를 제거해 선점이 해제된 뒤였습니다.
why-refund-hold-released = 선점이 이미 해제된 뒤였습니다.
why-refund-already-booked = 이미 다른 결제로 예매가 확정된 뒤였습니다.
why-refund-other-seats = 선점한 좌석과 다른 좌석에 대한 결제였습니다.
why-refund-too-many-seats = 예매하면 1인당 좌석 한도를 넘는 상황이었습니다.
why-paid = { $actor }가 현장 결제({ $amount })를 기록했습니다.
why-paid-offline = { $actor }가 현장 결제({ $amount })를 기록했으며, 받은 시각은 { $time }입니다.
why-refund-paid = { $actor }가 환불 완료로 기록했습니다.
why-refund-failed = { $actor }가 환불 실패를 보고해, 직원이 환불하게 되었습니다.
why-refund-taken-over = { $actor }가 판매처 대신 현장에서 환불했습니다.

## Seats

why-seat-title =
    { $holders ->
        [0] { $seat } 좌석은 선점되거나 예매된 적이 없습니다.
       *[other] { $seat } 좌석의 선점·예매 이력은 { $holders }건입니다.
    }
why-seat-held = { $who }가 좌석을 선점했습니다.
why-seat-held-by-staff = { $actor }가 대기열을 거치지 않고 매표소 몫으로 좌석을 선점했습니다.
why-seat-booked = { $who }가 좌석을 예매했습니다.
why-seat-booked-by-staff = { $actor }가 매표소 몫으로 좌석을 예매했습니다.
why-seat-moved-in = { $actor }가 { $who }의 예매를 이 좌석으로 옮겼습니다.
why-seat-moved-out = { $actor }가 예매를 다른 좌석으로 옮겼습니다.
why-seat-swapped = { $actor }가 선점 좌석을 바꾸면서 이 좌석을 내놓았습니다.
why-seat-had = { $who }가 좌석을 보유한 시간은 { $duration }입니다.
why-seat-refused = { $since } 이후 이 좌석에 대한 요청 { $requests }건이 거절되었습니다.
why-blocked = { $actor }가 좌석 판매를 막았습니다.
why-withheld = 반환된 좌석의 판매가 한동안 보류되었습니다.
why-out-of-service = 직원이 사용 중지한 좌석이어서 판매가 중지되었습니다.
why-in-service = 직원이 좌석 사용을 재개해 판매가 시작되었습니다.
why-sale-ended = { $actor }가 회차 판매를 영구 종료했습니다.
why-released = { $actor }가 좌석을 판매용으로 풀었습니다.
why-released-on-time = 좌석 판매가 자동으로 시작되었습니다.
why-plan-blocked = 좌석 배치도에서 판매가 막힌 좌석입니다.
why-plan-later = 좌석 배치도에서 { $time }부터 판매하도록 정한 좌석입니다.
why-plan-house = 좌석 배치도에서 매표소 몫으로 정한 좌석입니다.
why-showing-cancelled = { $actor }가 회차를 취소했습니다.
why-showing-reinstated = { $actor }가 회차 취소를 철회했습니다.
why-hall-changed = { $actor }가 회차의 좌석 배치도를 바꿨습니다.
why-benefit-booked = { $actor }가 { $time }에 좌석을 풀었고, { $duration } 뒤에 { $who }가 가져가 예매했습니다.
why-benefit-held = { $actor }가 { $time }에 좌석을 풀었고, { $duration } 뒤에 { $who }가 선점했습니다. 그 선점 중에는 예매되지 않았습니다.

## A seat at a given time

why-at-held = { $time }에는 { $who }가 좌석을 선점하고 있었습니다.
why-at-booked = { $time }에는 { $who }가 좌석을 예매한 상태였습니다.
why-at-span = 보유 기간은 { $from }부터 { $until }까지입니다.
why-at-open-span = { $from }부터 기록이 끝날 때까지 보유했습니다.
why-at-free = { $time }에는 빈 좌석이었습니다.
why-at-no-sale = { $time }에는 빈 좌석이었지만 판매 기간이 아니었습니다.
why-at-off-sale = { $time }에는 판매 중인 좌석이 아니었습니다.
why-at-cancelled = { $time }에는 회차가 취소되어 판매 중인 좌석이 아니었습니다.
