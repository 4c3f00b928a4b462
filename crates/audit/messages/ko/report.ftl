# The audit report.

## Units and shared words

language = ko
report = 감사 보고서
footer = { $opening }, 기록 { $records }개, 체인 { $chain }
date = { $year }년 { $month } { $day }일 { $weekday }
month = { $name ->
    [January] 1월
    [February] 2월
    [March] 3월
    [April] 4월
    [May] 5월
    [June] 6월
    [July] 7월
    [August] 8월
    [September] 9월
    [October] 10월
    [November] 11월
   *[December] 12월
}
weekday = { $name ->
    [Monday] 월요일
    [Tuesday] 화요일
    [Wednesday] 수요일
    [Thursday] 목요일
    [Friday] 금요일
    [Saturday] 토요일
   *[Sunday] 일요일
}
unit-ms = { $n }밀리초
unit-s = { $n }초
unit-min = { $n }분
unit-h = { $n }시간
unit-days = { $n }일
n-seats = { $n }석
n-visitors = { $n }명
n-tickets = 대기표 { $n }장
n-bookings = 예매 { $n }건
n-times = { $n }번
n-checkpoints = 서명된 체크포인트 { $n }개
n-receipts = 영수증 { $n }개
amount = { $currency ->
    [KRW] { $amount }원
   *[other] { $amount } { $currency }
}
actor = { $kind ->
    [operator] 담당자 { $name }
    [merchant] 판매처 { $name }
    [channel] 판매 창구 { $name }
    [visitor] 방문자 본인
    [timer] 자동 실행
   *[other] { $kind } { $name }
}
actor-by-role = { $kind ->
    [operator] 운영자
    [merchant] 판매처
    [channel] 판매 창구
   *[other] { $kind }
}
actor-by-key = { $name } 키
staff = 직원
source = 접속 출처
queue-number = 대기 { $list }번
and-more = { $list } 외 { $n }개
not-listed = 나머지 { $n }건은 생략했습니다.
omitted = 생략됨
changed-setting = { $setting } { $from } → { $to }

## Settings, by the names in src/settings.rs, and their values

setting-join = 참여 자격
setting-groups = 참여 가능 그룹
setting-rejoin = 차례 후 재참여
setting-max_per_source = 접속 출처별 대기표 한도
setting-max_per_source_after_draw = 추첨 후 별도 적용하는 접속 출처별 한도
setting-max_tickets = 대기열 최대 인원
setting-phases = 예정된 판매 단계
setting-capacity = 동시 입장 인원
setting-admissions_per_minute = 분당 입장 인원
setting-only_while_seats_last = 좌석이 남았을 때만 입장
setting-away_after_s = 자리 비움 처리까지의 시간
setting-misses = 놓쳐도 되는 입장 횟수
setting-enter_within_s = 입장 제한 시간
setting-waitlist_enter_within_s = 취소표 대기자의 입장 제한 시간
setting-stay_for_s = 좌석 선택 시간
setting-hold_for_s = 좌석 선점 시간
setting-max_extensions = 선점 연장 횟수
setting-max_payment_s = 입금 대기 시간
setting-max_seats = 1인당 좌석 한도
setting-books_again = 한 번 입장 후 추가 예매
setting-payment = 결제 방식
setting-late_payment_grace_s = 늦은 결제의 유예 시간
setting-return_within_s = 반환 좌석의 최대 판매 보류 시간
setting-sold_until_s = 판매 마감
setting-wheelchair_until_s = 휠체어석 전용 판매 마감
setting-companion_with_wheelchair = 동반석은 휠체어석과 함께만 판매
setting-no_single_seat = 한 자리만 남기는 선택 금지
setting-booking_names_seats = 결제 시 좌석 명시
setting-cancel_until_s = 구매자 취소 기한
setting-opens_at = 오픈 시각
setting-drains_at = 대기열 참여 마감 시각
setting-closes_at = 종료 시각
setting-title = 제목
setting-titles = 번역 제목
setting-poster = 포스터
setting-starts_at = 시작 시각
setting-ends_at = 끝나는 시각
setting-cancelled = 회차 취소
setting-plan = 좌석 배치도
setting-released = 일반 판매로 전환한 초대석
setting-prices = 가격
setting-time_zone = 시간대
setting-venue = 장소
setting-region = 지역
setting-external_id = 외부 ID
setting-film_code = 영화 코드
setting-age_rating = 관람 등급
setting-distributor = 배급사
setting-shares_hall = 상영관 공동 사용
setting-sale_ended = 판매 영구 종료
value-on = 사용
value-off = 사용 안 함
value-unset = 없음
value-anyone = 누구나
value-claim = 본인 확인을 거친 방문자
value-merchant = 판매처에서 결제
value-none = 결제 없음
value-plan-prices = 좌석 배치도의 가격
value-at-start = 회차 시작 시각
value-before-start = 회차 시작 { $time } 전
value-after-start = 회차 시작 { $time } 후

## Table columns

column-amount = 금액
column-bookings = 예매
column-till-venue = 현장
column-till-online = 온라인
column-till-method = 현장 결제 수단
column-taken = 입금
column-paid-out = 출금
column-count = 건수
column-due = 환불 발생 시각
column-event = 내용
column-finding = 결과
column-from = 시작
column-gap = 길이
column-incomplete-exchange = 끝나지 않았거나 철회된 교환
column-number = 번호
column-payments = 결제
column-position = 위치
column-promise = 약속한 내용
column-reason = 사유
column-removed = 제거된 대기표
column-shown = 로그에서 확인한 내용
column-until = 끝
column-value = 값
column-what = 조치
column-when = 시각
column-who = 담당

## Verdict

as-of = { $time } 기준 (시간대: { $zone })
verdict-held = 규칙 { $rules }개가 모두 지켜졌습니다.
verdict-unprovable = { $n }개 항목은 확인할 수 없습니다.
verdict-broken = 규칙 { $rules }개 중 { $broken }개가 지켜지지 않았습니다.
lead-opened = { $date } { $time }에 대기열이 열렸습니다.
lead-scheduled = { $date } { $time }에 오픈 예정이었으며, 마지막 기록 시점까지 입장이 시작되지 않았습니다.
lead-joined = { $visitors }이 대기열에 참여했습니다.
lead-no-showings = 등록된 회차가 없습니다.
lead-sold = { $seats } 중 { $sold }석이 판매되었습니다(대기열 { $by_visitors }석, 매표소 { $by_staff }석, 판매 창구 { $by_channels }석).
lead-staff = 매표소가 { $seats }을 선점 중이었습니다.
lead-sold-out = 일반 판매가 처음 매진된 시각은 { $time }입니다.
lead-venues = 극장 { $venues }곳 중 { $sold_out }곳이 매진되었습니다.
lead-still-waiting = { $n ->
    [0] 원하는 극장의 좌석을 계속 기다리던 방문자는 없었습니다.
   *[other] { $n }명은 원하는 극장의 좌석을 계속 기다리고 있었습니다.
}
lead-cancelled = 주최 측이 { $n }개 회차를 취소했습니다.
lead-not-closed = 마지막 기록 시점에는 아직 종료되지 않았습니다.
notice-draw = 주최 측이 추첨에 영향을 줄 수 있는 방식입니다.
notice-no-beacon = 공개 난수(비콘)를 사용하지 않아, 추첨 키를 가진 사람은 앞 번호가 나올 때까지 대기표를 바꿔 보며 당첨자를 고를 수 있습니다. 그렇게 해도 로그에는 드러나지 않습니다.
notice-late-lobby = 공개 난수(비콘)가 발표될 시각이 지난 뒤에 대기실이 마감되었습니다. 추첨 키를 가진 사람은 결과를 미리 알고 당첨자를 고를 수 있었습니다.
notice-sources = 접속 출처가 기록되지 않아 출처별 한도가 적용되지 않은 비회원 참여는 { $n }건입니다.
notice-evidence = 근거 자료:
evidence-none = 주최 측의 로그뿐입니다. 체크포인트나 영수증과 대조하지 않았으므로, 로그를 앞뒤가 맞게 다시 쓰거나 뒷부분을 잘라 냈더라도 알 수 없습니다.
evidence = 로그를 { $checkpoints }, { $receipts }와 대조했습니다. 대조 범위는 전체 기록 { $records }개 중 처음 { $covered }개입니다.
evidence-unwitnessed = 검증한 것은 주최 측의 서명뿐이므로, 로그를 다시 쓰거나 잘라 낸 뒤 새로 서명했더라도 알 수 없습니다.
evidence-witnessed = 처음 { $witnessed }개에 공동 서명한 증인: { $names }. 서명 전에 다시 썼거나 이후의 기록을 다시 썼다면 드러나지 않을 수 있습니다.
notice-excluded = 주최 측이 일부 기록을 감사에서 제외하여 검사하지 못했습니다. 이유를 문의하세요. 위치: { $positions }.
notice-legacy = 로그에 따르면 기록 { $n }개는 usher 0.2 이하 버전이 작성했습니다. 이 기록은 해당 버전의 더 적은 규칙으로만 검사했습니다.
notice-quiet = 로그에 따르면 usher 0.3 이하 버전이 대기자가 있는데도 입장 정원을 채우지 않았습니다. usher 0.4 이전에는 허용된 동작이므로 위반으로 세지 않았습니다. 도중에 멈춘 입장 허용은 { $n }건입니다.
notice-omitted = 직원이 입력한 사유와 안내문은 이름이 들어 있을 수 있어 위반 사항의 세부 내용을 포함해 이 보고서에서 생략했습니다.

## Totals of actions, by the kinds in src/history/actions.rs

summary-note = 키로 남긴 기록 하나가 조치 1건이며, 여러 행에 나올 수 있습니다. 로그로 의도는 알 수 없으며, 횟수가 곧 잘못을 뜻하지는 않습니다. ‘타인 대기 중’은 다른 방문자가 기다리거나 좌석을 고르던 때의 횟수입니다. 좌석은 조치마다, 방문자는 행마다 한 번 셉니다.
summary-more-keys = 외 키 { $n }개
column-times = 횟수
column-before-draw = 추첨 전
column-others-present = 타인 대기 중
column-seats = 좌석
column-visitors = 방문자
column-keys = 사용한 키
kind-setup = 오픈 등록(최초 규칙·가격)
kind-schedule = 판매 일정 변경·수동 마감
kind-notice = 안내문·제목·세부 정보 변경
kind-join-rules = 참여 규칙·판매 단계 변경
kind-pace = 입장 정원·속도 변경
kind-time-limits = 제한 시간 변경
kind-seat-rules = 좌석 한도·선택 규칙 변경
kind-payment-rules = 결제·취소 규칙 변경
kind-source = 접속 출처 면제·차단·복원
kind-removal = 대기표 제거
kind-beacon = 공개 난수 제출로 추첨 실행
kind-pause = 입장 중지·재개
kind-bypass = 게이트의 대기열 우회 설정·해제
kind-admission = 수동 입장
kind-visit-end = 이용 조기 종료
kind-new-showing = 회차 추가
kind-showing-time = 회차 시각 변경
kind-showing-cancellation = 회차와 그 예매 취소
kind-reinstatement = 취소한 회차 복원
kind-plan = 좌석 배치도 추가·교체
kind-price = 가격·권종 변경
kind-reserved = 배치도에서 좌석 판매 제외
kind-block = 좌석 판매 중지
kind-unblock = 판매 중지 좌석·초대석 판매 전환
kind-hold = 대기 없이 좌석 선점
kind-set-aside = 호출된 방문자 몫의 좌석 사용
kind-extension = 선점 연장·입금 대기 허용
kind-release = 선점 해제·입금 대기 종료
kind-staff-sale = 매표소 예매
kind-channel-sale = 판매 창구 판매
kind-payment = 방문자 결제 확정
kind-late-payment = 선점 만료 후 예매 확정
kind-unbooked-payment = 예매되지 않은 결제(환불 대상)
kind-discount = 가격보다 적은 금액으로 예매
kind-surcharge = 가격보다 많은 금액으로 예매
kind-ticket-type = 매표소·판매 창구의 할인 권종 판매
kind-move = 예매 좌석 이동
kind-exchange = 예매 교환
kind-cancellation = 예매 취소
kind-unpaid-entry = 미결제 예매 검표
kind-door-correction = 검표 취소·입장 코드 재발급
kind-other = 결제·교환 시도, 환불·검표·퇴장

## Checks

broken-question = 어떤 규칙이 지켜지지 않았나?
broken-answer = 로그에서 위반 { $n }건이 발견되었습니다.
checks-question = 무엇을 확인했나?
checks-answer = 규칙 { $rules }개를 확인했으며, { $questions }개 항목은 로그로 알 수 없습니다.
checks-note = 약속한 내용은 오픈 시점의 정책이며, 오픈 전이라면 최신 정책입니다. 이후의 변경은 각 항목 아래에 파란색으로 표시했습니다. 각 기록은 당시 적용된 정책을 기준으로 확인했습니다.
finding-held = 준수
finding-changed = 변경된 기준 준수
finding-broken = 위반
finding-unknown = 확인 불가
promise-draw = 대기실의 순서는 추첨으로 정합니다.
promise-numbers = 이후 도착한 사람은 도착 순서대로 뒤에 섭니다.
promise-order = 앞 번호가 기다리는 동안 뒤 번호는 입장하지 않습니다. 남은 좌석을 이미 사양한 방문자는 예외입니다.
promise-capacity = 동시 입장 인원은 최대 { $visitors }입니다.
promise-except-calls = 극장 대기자는 극장별 순서대로 호출되며, 정원이 차 있어도 입장할 수 있습니다.
promise-entry = 방문자는 입장 허가를 받아야 들어가서 좌석을 고를 수 있습니다.
promise-seats = 한 회차의 좌석을 두 사람에게 배정하지 않습니다.
promise-shares = 1인당 최대 { $seats }까지 예매할 수 있습니다.
promise-payments = 결제 한 건은 한 번만 처리합니다.
promise-deadlines = 입장, 이용, 좌석 선점 시간은 기한 전에 만료되지 않습니다.
promise-joins = 대기열 참여는 본인 확인, 접속 출처, 재참여 규칙을 따릅니다.
promise-removals = 대기표는 운영자만 사유를 남기고 제거할 수 있습니다.
promise-returns = 반환된 좌석은 정책에 따라 판매를 보류합니다.
promise-phases = 판매 단계는 공지한 시각에 공지한 대로 시작합니다.
promise-events = 모든 기록은 그 시점에 가능한 일이며 내용에 모순이 없습니다.
promise-unchanged = 기록은 끊김 없이 이어지며, 근거 자료가 있으면 그와 일치합니다.
shown-nothing = 로그에 해당 기록이 없습니다.
shown-no-draw = 추첨이 진행되지 않았습니다.
shown-no-lobby = 대기실이 비어 있어 추첨 대상이 없었습니다.
shown-draw = 대기표 { $n }장을 다시 추첨해도 순서가 같습니다.
shown-numbers = 번호 { $n }개가 모두 도착 순서대로 배정되었습니다.
shown-order = 입장 허가 { $n }건 중 순서를 어긴 것은 없습니다.
shown-capacity = 가장 많을 때 { $n }명이었습니다.
shown-entry = 입장 { $n }건이 모두 허가 후에 이루어졌습니다.
shown-seats = 좌석 선점 { $n }건 중 겹친 것은 없습니다.
shown-shares = 예매 { $n }건 중 적용된 한도를 넘은 것은 없습니다. 직원에게는 한도가 없습니다.
shown-payments = 확정 요청 { $n }건 중 { $bookings }건은 예매되었고, { $refunds }건은 예매되지 못해 환불 대상이 되었습니다.
shown-deadlines = 주최 측이 중단한 경우 외에는 기한 전에 만료된 사례가 없습니다.
shown-joins = 참여 { $n }건을 확인했습니다.
shown-removals = 제거된 대기표는 { $n }장입니다.
shown-returns = 판매를 보류한 좌석은 { $n }석입니다.
shown-phases = 예정된 단계 전환 { $n }건을 확인했습니다.
shown-events = 기록 { $n }개를 확인했습니다.
shown-unchanged = 기록 { $n }개가 해시로 연결되어 있습니다.

## What a log cannot prove

limit-away = 건너뛴 방문자는 정말 자리에 없었나?
limit-away-why = 접속 여부는 서버만 알 수 있습니다. 자리 비움 또는 미입장으로 기록된 사례는 { $n }건입니다.
limit-quiet = 입장 허용이 도중에 멈춘 데 정당한 이유가 있었나?
limit-quiet-why = usher 0.3은 나중에 다시 확인하도록 안내받은 방문자를 기다렸으며, 이 안내는 로그에 남지 않습니다. 도중에 멈춘 입장 허용은 { $n }건입니다.
limit-left = 방문자가 정말 스스로 나갔나?
limit-left-why = 방문자의 요청에는 서명이 없습니다. 스스로 나간 것으로 기록된 사례는 { $n }건입니다.
limit-anonymous = 한 사람이 대기표를 여러 장 받았나?
limit-anonymous-why = 전체 또는 일부 기간에 정책이 본인 확인을 요구하지 않았습니다.
limit-claims = 본인 확인을 거친 방문자는 실제 대상자였나?
limit-claims-why = 로그에는 가명만 남으며, 본인 확인 정보와 소속 그룹은 남지 않습니다.
limit-sources = 접속 출처는 실제와 같았나?
limit-sources-why = 로그에는 주소의 가명만 남습니다. 출처와 본인 확인이 모두 없는 참여는 { $n }건입니다.
limit-actors = 직원 조치를 실제로 한 사람은 누구인가?
limit-actors-why = 로그에는 키 이름만 남고 사용한 사람은 남지 않습니다. 직원, 판매처, 판매 창구의 조치는 { $n }건입니다.
limit-payments = 결제가 실제로 이루어졌나?
limit-payments-why = 판매처나 직원이 알린 내용만 기록됩니다. 보고된 결제는 { $n }건입니다.
limit-refunds = 환불금이 실제로 지급되었나?
limit-refunds-why = 판매처나 직원이 알린 내용만 기록됩니다. 완료로 보고된 환불은 { $n }건입니다.
limit-unreached = 접속하지 못한 사람은 누구인가?
limit-unreached-why = 서버에 접속하지 못했거나, 참여가 거절되었거나, 게이트가 대기 없이 통과시킨 사람은 로그에 대기표가 남지 않습니다.
limit-clock = 기록된 시각은 정확한가?
limit-clock-why = 모든 시각은 주최 측 서버의 시계를 따릅니다.
limit-takeovers = 서버 교체는 사실대로 기록되었나?
limit-takeovers-why = 서버 교체 기록은 해시 체인에 포함되지 않아 체크포인트나 영수증으로 대조할 수 없습니다. 이 기록에 따라 기한이 연장되고, 어느 버전의 규칙을 적용할지가 정해집니다.
limit-tail = 로그는 빠짐없는 원본인가?
limit-tail-why = 이후의 기록이 잘렸을 수 있고, 증인이 공동 서명하기 전에는 어느 기록이든 다시 쓸 수 있습니다. 검증된 공동 서명이 없는 기록은 { $n }개입니다.

## Timeline

evening-question = 어떻게 진행되었나?
evening-answer = { $came }이 참여했고, { $called }명에게 차례가 돌아갔습니다.
evening-answer-seats = { $came }이 참여해 { $called }명이 차례를 받았고, { $buyers }명이 예매했습니다.
evening-chart = 시간에 따른 방문자, 입장, 직원 조치
evening-note = 짙은 영역은 입장 허가를 받은 방문자나 판매된 좌석, 회색 영역은 대기 중이거나 이용 중인 방문자 또는 선점된 좌석입니다. 점선은 정원입니다. 파란색 표시는 일반 판매 외의 조치이며 번호는 아래 목록과 같습니다.
chart-visitors = 방문자
chart-joined = 참여 { $came }명, 입장 허가 { $called }명
chart-inside = 동시 입장 인원
chart-most = 최대 { $n }명
chart-seats = 좌석(매표소 제외)
chart-sold = { $seats }석 중 { $sold }석 판매
chart-sampled = 그래프에는 { $n }건 중 1건만 표시했습니다.
film-title = 좌석이 채워진 과정: { $showing }
film-caption = 취소되지 않은 예매를 현재 좌석 기준으로 표시했습니다.

## Venues

venues-question = 어느 극장에서 좌석을 구하지 못했나?
venues-text = 방문자는 마지막 대기 요청에 적힌 극장으로, 그것이 없으면 첫 입장 요청에 적힌 극장으로 집계합니다. 이는 요청을 보낸 쪽의 진술이며 로그로 증명할 수 없습니다.
venues-note = 각 방문자는 마지막 기록을 기준으로 ‘방문자’ 다음 다섯 열 중 처음 해당하는 열에 들어갑니다. 나중에 취소한 예매도 포함하며, 극장을 밝히지 않은 방문자의 예매는 다른 극장 예매로 셉니다. 희망 좌석은 ‘극장 대기’에 해당하는 방문자가 신청한 좌석입니다. 매진 시각은 매표소 몫과 휠체어 전용석을 빼고 예매할 좌석이 처음 없어진 때이며, 그 뒤에 좌석이 다시 나왔을 수 있습니다.
venues-all = 전체
venues-not-stated = 밝히지 않음
column-venue = 극장
column-sold-out = 첫 매진
column-seats-booked = 예매 좌석
column-fans = 방문자
column-booked-there = 해당 극장 예매
column-booked-elsewhere = 다른 극장 예매
column-asked-to-wait = 극장 대기
column-queuing = 대기·선택 중
column-left-queue = 이탈
column-seats-wanted = 희망 좌석

## Waits and calls. The outcomes are named as in the exported tables.

waits-question = 극장을 기다린 방문자는 어떻게 되었나?
waits-answer = 방문자 { $visitors }명이 { $waits }건 대기했고, 호출은 { $calls }건입니다.
waits-text = 대기는 건마다 해당 극장으로 집계하므로 한 방문자의 대기가 여러 건일 수 있습니다. 극장 대기 신청은 이 보고서에서 이탈이나 자리 비움으로 세지 않습니다.
waits-old = usher 0.10 이전의 대기 { $n }건은 각각 1석으로 세며 호출이 없습니다. 당시에는 방문자의 페이지가 극장을 지켜보았고, 페이지가 계속 열려 있었는지는 로그로 알 수 없습니다.
calls-text = 극장에 좌석이 나오면 서버가 대기 번호 순으로 인원이 맞는 방문자의 좌석을 확보하고 호출합니다. 호출을 사양했거나 호출이 철회된 방문자는 계속 기다립니다.
column-wait-total = 대기
column-wait-held = 좌석 선점
column-wait-changed = 변경
column-wait-stopped = 중단
column-wait-missed = 호출 놓침
column-wait-left = 이탈
column-wait-open = 대기 중
column-call-total = 호출
column-call-held = 해당 회차 선점
column-call-held_other = 다른 회차 선점
column-call-declined = 사양
column-call-changed = 변경
column-call-missed = 놓침
column-call-left = 이탈
column-call-withdrawn = 철회
column-call-open = 진행 중

## Order and draw

order-question = 순서가 지켜졌나?
order-held = 기록된 입장 허가는 모두 순서 규칙을 따랐습니다.
order-broken = 아니요. 입장 순서 규칙이 지켜지지 않았습니다.
order-chart = 입장 허가 시각과 대기 번호
order-text = 점 하나가 입장 허가 한 건입니다. { $all }건 중 { $in_turn }건은 차례가 되자마자 이루어졌습니다.
order-late = 나머지 중 { $away }건은 자리 비움으로 기록되어, { $missed }건은 앞선 차례를 놓쳐서 늦어졌습니다. 가는 선은 늦어진 시간입니다.
order-requeued = 그 밖의 { $requeued }건은 앞선 차례에 좌석이 없었거나 좌석을 사양한 방문자의 입장입니다.
order-waited = 그 밖의 { $waited }건은 원하는 극장의 좌석을 기다리기로 했던 방문자의 입장입니다.
order-calls = 극장 대기자 호출 { $calls }건은 극장별 순서를 따르므로 이 그래프에 넣지 않았습니다.
draw-question = 순서는 어떻게 추첨했나?
draw-held = 순서는 시드, 대기실 명단, 공개 난수로 계산한 결과와 같습니다.
draw-open-to-influence = 순서는 올바르게 계산되었지만, 주최 측이 영향을 줄 수 있었습니다.
draw-broken = 공지한 대로 추첨하지 않았습니다.
draw-chart = 도착 시각과 대기 번호
draw-text = 점 하나가 방문자 한 명이며, 가로축은 도착 시각, 세로축은 대기 번호입니다.
draw-chance = 대기실에 먼저 온 { $part }명은 평균 { $early }번, 마지막에 온 { $part }명은 평균 { $late }번을 받았습니다. 무작위라면 대개 { $mean } ± { $spread }번입니다.
draw-commitment = 오픈을 등록하면서 비밀 시드의 해시를 확정했습니다.
draw-lobby = { $tickets }으로 대기실을 마감하고 명단의 해시를 확정했습니다.
draw-beacon = 오픈 등록 시 지정한 공개 난수({ $source } { $round }회차)가 발표되었습니다. 명단이 먼저 확정되었음을 증명하려면 이 시각 전에 받아 둔 명단 해시가 필요합니다.
draw-seed = 시드를 공개하고 순서를 추첨했습니다.
draw-verify = 서버가 공개한 값으로 누구나 추첨을 재현할 수 있습니다.

## Removals

removals-question = 대기열에서 제거된 사람이 있나?
removals-none = 직원이 대기표를 제거한 기록은 없습니다.
removals-answer = { $tickets }을 제거했으며, 그중 { $early }장은 대기실 마감 전이었습니다.
removals-note = 대기실 마감 전에 제거하면 추첨 대상이 바뀌어 전체 순서가 달라집니다. 마감 후의 제거는 다른 사람의 번호를 바꾸지 않습니다.
removals-sources = 접속 출처(네트워크 주소)별로 대기표 수를 제한했습니다. 본인 확인도 출처 기록도 없는 참여는 { $joins }건입니다. 이런 참여에는 제한이 적용되지 않으며, 출처가 없는 이유는 로그로 알 수 없습니다.
removal-in-lobby = 대기실 마감 전
removal-before-draw = 대기실 마감 후, 추첨 전
removal-after-draw = 추첨 후
removal-numbers = 대기 번호: { $list }
removal-no-numbers = 배정된 번호가 없습니다.
source-blocked = 접속 출처를 차단했습니다: { $source }.
source-exempt = 접속 출처의 제한을 면제했습니다: { $source }.
source-limited = 접속 출처에 기본 제한을 다시 적용했습니다: { $source }.

## Seats

halls-title = 좌석과 예매 현황
halls-caption = 선명한 막대 하나는 예매 한 건의 연속된 좌석이고, 흐린 칸은 팔리지 않은 좌석입니다. □ 매표소 선점, × 판매 중지.
halls-more = 예매가 없거나 지면이 부족한 { $n }개 회차는 그림에서 생략했습니다.
hall-sold = { $seats } 판매, { $bookings }
hall-cancelled = 주최 측이 취소한 회차
hall-twice = 중복 배정된 좌석
seats-question = 좌석 배정 규칙이 지켜졌나?
seats-held = 한 회차 안에서 두 사람에게 동시에 배정된 좌석은 없습니다.
seats-broken = 아니요. 좌석 배정 규칙이 지켜지지 않았습니다.
wanted-title = 좌석별 수요
wanted-caption = 점이 클수록 선점되거나 선점에 실패한 횟수가 많은 좌석입니다. 두 번 이상 요청된 좌석이 없는 회차는 생략했습니다.
wanted-most = { $seat } 좌석 요청 { $times } 이상
holders-title = 수요가 많은 회차에서 주인이 가장 많이 바뀐 좌석: { $seat }
holders-caption = { $n }번 배정되었습니다. 회색은 선점, 짙은 색은 예매 상태이며 숫자는 대기 번호입니다.
gaps-title = 좌석이 풀린 뒤 다시 선점되기까지 걸린 시간
gaps-caption = 위 회차에서 풀린 좌석이 다시 선점된 것은 { $times }이며, 그중 { $soon }번은 30초 이내였습니다.

## Takings

takings-question = 매출은 얼마인가?
takings-answer = 유지 중인 예매는 { $n }건입니다.
takings-online = 온라인 결제
takings-collected = 현장 수납
takings-elsewhere = 그중 다른 오픈에서 넘어온 금액
takings-due = 결제 예정
takings-free = 결제할 금액 없음
takings-revenue = 매출
takings-never = 미수납
takings-note = 금액은 취소되지 않은 좌석의 가격입니다. 판매 창구 판매분은 온라인 결제에, 매표소 판매분은 현장 수납에 포함합니다. 결제 기록이 없는 예매는 회차가 끝날 때까지 결제 예정입니다. { $time }까지 회차가 끝났다면 미수납으로 보고 매출에서 제외합니다.

## Till

till-question = 입금과 출금은 얼마인가?
till-answer = 입출금이 기록된 영업일은 { $n }일입니다.
till-note = 영업일은 당시 회차의 시간대(없으면 UTC)로 05:00부터 다음 날 05:00까지입니다. 환불은 환불 완료로 표시한 날에, 결제한 곳의 출금으로 집계합니다. 온라인 결제를 직원이 환불했다면 현장 출금입니다. 교환은 차액만, 새 예매가 속한 오픈에 집계합니다. 완료된 환불이 나중에 실패하면 그날의 입금으로 집계합니다.
till-cash = 현금
till-card = 카드
till-other = 기타
till-not-stated = 밝히지 않음
till-method-note = 결제 수단은 직원이 입력한 것이며, 로그로는 증명할 수 없습니다.

## Payments

money-question = 결제는 어떻게 처리되었나?
payments-held = 보고된 결제는 각각 예매 또는 환불 대상으로 한 번씩 기록되었습니다.
payments-broken = 약속대로 처리되지 않은 결제가 있습니다.
money-all = 보고된 결제
money-credit-in = 다른 오픈에서 넘어온 금액
money-kept = 유지 중인 방문자·판매 창구 예매
money-channel = 그중 판매 창구 { $name } 판매분
money-house = 매표소 판매
money-due = 환불 예정
money-refunded = 환불 완료로 보고됨
money-given-back = 교환 차액 반환
money-credit-out = 다른 오픈으로 넘어간 금액
money-note = 금액은 판매처가 알린 결제 금액이며, 없으면 좌석 선점 당시의 가격입니다. 실제 송금 여부는 로그로 증명할 수 없습니다.
money-exchanges-note = 교환할 때는 기존 예매의 현장 결제 금액이 새 예매로 넘어가고, 차액만 결제로 집계합니다. 다른 오픈에서 넘어온 금액은 그 오픈에서 보고된 결제입니다.
refund-cancelled = { $seats }: 예매가 취소되었습니다(처리: { $who }).
refund-exchanged = { $seats }: 예매를 교환했습니다(처리: { $who }). 온라인 결제 금액은 새 예매로 넘기지 않고 환불합니다.
refund-showing-cancelled = { $seats }: 주최 측이 회차를 취소했습니다.
refund-plan-replaced = { $seats }: 선점이 끝난 뒤, 결제가 확정되기 전에 주최 측이 좌석 배치도를 교체했습니다.
refund-removed = { $seats }: 운영자가 방문자를 제거하여 선점이 해제되었습니다.
refund-closed = { $seats }: 판매 종료 후 선점이 기한 전에 끝났습니다.
refund-released = { $seats }: 결제가 확정되기 전에 선점이 해제되었습니다.
refund-visit-ended = { $seats }: 결제가 확정되기 전에 이용이 종료되어 선점이 해제되었습니다.
refund-seats-taken = { $seats }: 선점 만료 { $time } 후에 결제 확정이 도착했고, 이미 배정할 수 없는 좌석이 있었습니다.
refund-showing-over = { $seats }: 입금 대기 결제가 상영이 끝난 뒤에 확정되었습니다.
refund-too-late = { $seats }: 선점 만료 { $time } 후에 결제 확정이 도착했습니다.
refund-already-booked = { $seats }: 이미 다른 결제로 예매된 선점입니다.
refund-other-seats = { $seats }: 선점한 좌석과 결제한 좌석이 달랐습니다.
refund-too-many = { $seats }: 예매하면 1인당 좌석 한도를 넘는 경우였습니다.
refund-paid = 환불 완료로 보고되었습니다.
refund-taken-over = 온라인 결제를 직원이 현장에서 환불했습니다.

## Exchanges, also for explanations

exchange-booking = { $seats } 좌석의 예매 { $booking }
exchange-booking-elsewhere = 오픈 { $opening }, 회차 { $showing }의 예매 { $booking }
exchange-credit = 새 예매로 넘어간 기존 결제 금액은 { $amount }입니다.
exchange-paid = 관객이 낸 금액은 { $amount }입니다.
exchange-given-back = 관객에게 돌려준 금액은 { $amount }입니다.
exchange-no-difference = 주고받은 금액은 없습니다.
exchange-other-till = 이 금액은 상대 오픈의 입출금에 집계됩니다.
exchange-unfinished = 교환이 아직 끝나지 않았습니다. 새 예매가 만들어졌는지는 상대 오픈에서만 알 수 있습니다.
exchange-old-stands = 새 예매는 만들어지지 않았고, 기존 예매가 그대로 유지되었습니다.

## Staff actions

hand-question = 누가 개입했나?
hand-answer = 로그에 기록된 직원, 판매처, 판매 창구의 조치는 { $n }건입니다.
hand-note = 첫 페이지에 집계한 기록이며 번호는 시간순입니다. 줄인 목록에는 추첨 전 조치, 타인 대기 중의 조치를 먼저 실었고, 그 안에서는 키마다 사유가 있는 조치와 좌석이 많은 조치를 남겼습니다. 생략한 기록의 위치는 보고서의 JSON에 있습니다.
act-scheduled = { $count }으로 오픈을 등록했습니다.
act-reserved = { $count }을 판매 중지, 추후 판매 또는 초대석으로 둔 배치도를 적용했습니다.
act-reserved-in = “{ $title }” 회차에 { $count }을 판매 중지, 추후 판매 또는 초대석으로 둔 배치도를 적용했습니다.
act-rescheduled = 오픈 정보를 변경했습니다: { $list }.
act-policy = 정책을 변경했습니다: { $list }.
act-standard-prices = { $name }의 일반 가격을 정했습니다: { $list }.
act-standard-prices-from = { $day }부터 적용할 { $name }의 일반 가격을 정했습니다: { $list }.
act-plan-prices-from = { $day }부터 배치도의 가격을 { $name }의 일반 가격으로 정했습니다.
act-place = { $name }의 위치를 등록했습니다.
act-out-of-service = { $name }의 { $count }을 사용 중지했습니다: { $seats }.
act-in-service = { $name }의 { $count }의 사용을 재개했습니다: { $seats }.
act-renamed = 이름을 변경했습니다: { $id } → { $name }.
act-plan = 좌석 배치도를 추가했습니다: { $name }.
act-showing-added = “{ $title }” 회차({ $time })를 추가했습니다.
act-showing-changed = “{ $title }” 회차({ $time })를 변경했습니다: { $list }.
act-showing-cancelled = { $count }이 선점·예매되어 있던 “{ $title }” 회차({ $time })를 취소했습니다.
act-showing-reinstated = 취소했던 “{ $title }” 회차({ $time })를 되살렸습니다.
act-hall = “{ $title }” 회차({ $time })의 좌석 배치도를 교체했습니다.
act-house-seats = “{ $title }” 회차({ $time })의 초대석을 일반 판매로 전환했습니다.
act-blocked = { $count }의 판매를 중지했습니다: { $seats }.
act-moved = 예매 좌석을 옮겼습니다: { $former } → { $seats }.
act-moved-and-blocked = 예매 좌석을 옮기고 기존 좌석의 판매를 중지했습니다: { $former } → { $seats }.
act-moved-and-blocked-some = 예매 좌석을 옮겼습니다: { $former } → { $seats }. 판매를 중지한 좌석: { $blocked }.
act-exchanged = 예매를 교환했습니다: { $old } → { $new }.
act-exchange-started = 교환을 시작했습니다: { $old } → { $new }.
act-exchange-undone = 교환을 철회했습니다: { $old } → { $new }.
act-cancelled = { $count }의 예매를 취소했습니다: { $seats }.
act-cancelled-and-blocked = { $count }의 예매를 취소하고 판매를 중지했습니다: { $seats }.
act-visit-ended = { $who }의 이용을 종료했습니다.
act-message = 모든 방문자에게 안내문을 게시했습니다.
act-message-removed = 안내문을 내렸습니다.
act-gate-bypassed = 모든 방문자가 대기 없이 통과하도록 게이트를 설정했습니다.
act-gate-queues = 방문자가 대기열을 거치도록 게이트를 설정했습니다.
act-gate-rollover = 게이트의 오픈 교체 플래그를 설정해 자동 입장을 껐습니다.
act-gate-rollover-unexpected = 오픈 교체 플래그를 설정해 자동 입장을 껐습니다. 게이트는 회차가 있는 오픈에 이 플래그를 설정하지 않습니다.
act-gate-rollover-ended = 오픈 교체 플래그를 해제해 자동 입장을 다시 켰습니다.
act-paused = 입장을 일시 중지했습니다.
act-resumed = 입장을 재개했습니다.
act-drained = 대기열 참여를 마감했습니다.
act-closed = 판매를 종료했습니다.
act-draw = 추첨에 쓸 공개 난수를 제출했습니다.
act-admitted = { $visitors }을 수동으로 입장시켰습니다.
act-removed = { $tickets }을 제거했습니다.
act-paid = 가격은 { $price }, 결제 금액은 { $paid }입니다.
act-calls-withdrawn = 철회된 호출: { $who }.
act-deadline = 새 기한: { $time }.
act-step = { $event ->
    [SeatsUnblocked] { $count }의 판매 중지를 해제했습니다: { $seats }.
    [SeatsHeld] 대기 없이 { $count }을 선점했습니다: { $seats }.
    [HoldSwapped] 선점을 { $count }으로 변경했습니다: { $seats }.
    [HoldExtended] 선점을 연장했습니다: { $seats }.
    [HoldReleased] { $count }의 선점을 해제했습니다: { $seats }.
    [PaymentStarted] 결제를 시작했습니다: { $seats }.
    [PaymentEnded] 결제를 종료했습니다: { $seats }.
    [BookingConfirmed] { $count }의 예매를 확정했습니다: { $seats }.
    [BookingExchanged] 교환으로 { $count }을 예매했습니다: { $seats }.
    [BookingPaid] 현장에서 수납했습니다: { $seats }.
    [CheckedIn] 검표했습니다: { $seats }.
    [CheckInUndone] 검표를 취소했습니다: { $seats }.
    [CodeReplaced] 입장 코드를 재발급했습니다: { $seats }.
    [RefundDue] 예매로 이어지지 못한 결제를 보고했습니다: { $seats }.
    [RefundPaid] 환불 완료를 보고했습니다.
    [RefundFailed] 환불 실패를 보고했습니다.
    [VisitorEntered] 입장 허가를 받은 방문자의 이용을 시작했습니다.
    [VisitsEnded] 이용 종료를 보고했습니다.
   *[other] { $event }
}

## Incidents

wrong-question = 그 밖에 무엇이 기록되었나?
wrong-in-vain = 일반 판매가 매진된 상태에서의 입장은 { $n }건입니다.
wrong-outages = 서버가 임박한 기한을 일괄 연장한 구간은 { $n }개입니다.
wrong-draw-delayed = 추첨 예정 시각이 지난 뒤 { $time } 동안 기록이 없습니다.
wrong-text = 서버는 판매를 맡거나 다시 맡을 때, 그리고 방문자의 신호가 없는 동안 기한을 연장합니다. 그 원인이나 접속하지 못한 사람이 있었는지는 로그로 알 수 없습니다. 페이지를 닫은 방문자와 접속하지 못한 방문자는 구별되지 않습니다. 연장할 때마다 최소 { $grace }초가 주어졌습니다. 각 구간은 직전 기록 또는 추첨 예정 시각부터 다음 기록까지입니다. 추첨 시각이 지났거나 입장 또는 구매가 진행 중이던 구간만 표시했습니다.

## Reproducing the report

proof-question = 이 보고서는 어떻게 검증하나?
proof-answer = 로그 추출본으로 같은 보고서를 다시 만들 수 있습니다.
proof-ask = 주최 측에 이 오픈의 추출본을 요청하세요. 추출본에는 비밀 키나 다른 오픈의 기록이 없으며, 다음 명령으로 만듭니다.
proof-run = 같은 버전의 usher로 다음 명령을 실행하면 똑같은 보고서가 나옵니다.
proof-evidence = 같은 체크포인트, 증인 키, 영수증이 필요합니다.
proof-whole-log = 단, 다른 오픈과 관련된 위반을 확인하려면 --log에 전체 로그를 지정하고 --as-of를 빼야 합니다.
proof-log = 로그
proof-positions = 파티션 { $partition }, 위치 { $from }~{ $to }. 이 오픈의 기록 { $records }개.
proof-first = 첫 기록
proof-last = 마지막 기록
proof-witnesses = 증인
proof-excluded = 제외된 위치
proof-version = 생성 도구
